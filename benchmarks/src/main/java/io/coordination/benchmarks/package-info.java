/** Benchmarks that compare the starter with other libraries and with the best that the machine can achieve. */
@NullMarked
package io.coordination.benchmarks;

import org.jspecify.annotations.NullMarked;
