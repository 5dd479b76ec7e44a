/** Shows and their seats. */
@NullMarked
package io.coordination.sample.show;

import org.jspecify.annotations.NullMarked;
