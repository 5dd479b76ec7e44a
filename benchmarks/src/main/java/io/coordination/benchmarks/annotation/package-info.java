/** Measures the overhead of an annotation over a programmatic acquire and release. */
@NullMarked
package io.coordination.benchmarks.annotation;

import org.jspecify.annotations.NullMarked;
