/** Measures the page about all instances. */
@NullMarked
package io.coordination.benchmarks.page;

import org.jspecify.annotations.NullMarked;
