/** The order of startup and shutdown, and the publication of application events. */
@NullMarked
package io.coordination.spring.autoconfigure.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
