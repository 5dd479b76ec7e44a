/** The crash demo: halts an instance in the middle of a purchase. A real application needs nothing of this package. */
@NullMarked
package io.coordination.sample.crash;

import org.jspecify.annotations.NullMarked;
