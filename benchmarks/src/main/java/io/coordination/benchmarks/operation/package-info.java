/**
 * Measures the cost of sequential operations, compared with a single-threaded pool with a priority queue and with
 * similar libraries.
 */
@NullMarked
package io.coordination.benchmarks.operation;

import org.jspecify.annotations.NullMarked;
