/** Measures the startup overhead of the starter. */
@NullMarked
package io.coordination.benchmarks.startup;

import org.jspecify.annotations.NullMarked;
