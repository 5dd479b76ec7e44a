/** Measures a simple broker that spans the instances. */
@NullMarked
package io.coordination.benchmarks.browsers;

import org.jspecify.annotations.NullMarked;
