/** Measures Spring's caches with and without coordination. */
@NullMarked
package io.coordination.benchmarks.caches;

import org.jspecify.annotations.NullMarked;
