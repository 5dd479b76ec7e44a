/** Shared support for suites that start several instances in this JVM and measure the traffic between them. */
@NullMarked
package io.coordination.benchmarks.loopback;

import org.jspecify.annotations.NullMarked;
