/** Measures the cost of a transition and the memory footprint of a state machine. */
@NullMarked
package io.coordination.benchmarks.state;

import org.jspecify.annotations.NullMarked;
