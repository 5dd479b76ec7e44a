/** Measures the cost of a lease in one JVM, compared with locks that offer weaker guarantees. */
@NullMarked
package io.coordination.benchmarks.lock;

import org.jspecify.annotations.NullMarked;
