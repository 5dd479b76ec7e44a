/** Measures the memory footprint of lock names and held leases. */
@NullMarked
package io.coordination.benchmarks.footprint;

import org.jspecify.annotations.NullMarked;
