/** The one bean through which a store is plugged in. */
@NullMarked
package io.coordination.store;

import org.jspecify.annotations.NullMarked;
