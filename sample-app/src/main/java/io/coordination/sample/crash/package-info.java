/**
 * The crash demo, which halts an instance in the middle of a purchase. A real application does not need this package.
 */
@NullMarked
package io.coordination.sample.crash;

import org.jspecify.annotations.NullMarked;
