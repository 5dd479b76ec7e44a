/** Runs the compared implementations in interleaved rounds, and writes tables of their ratios. */
@NullMarked
package io.coordination.benchmarks.report;

import org.jspecify.annotations.NullMarked;
