/** Benchmarks that compare the starter with other libraries and with plain baseline implementations. */
@NullMarked
package io.coordination.benchmarks;

import org.jspecify.annotations.NullMarked;
