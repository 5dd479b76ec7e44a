/** Compares the cost of vector clocks with plain arrays and with Pekko's vector clock. */
@NullMarked
package io.coordination.benchmarks.clock;

import org.jspecify.annotations.NullMarked;
