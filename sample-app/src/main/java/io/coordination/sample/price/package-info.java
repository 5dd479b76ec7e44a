/** Prices that each instance caches in its own memory. */
@NullMarked
package io.coordination.sample.price;

import org.jspecify.annotations.NullMarked;
