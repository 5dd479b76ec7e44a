/** Compares once-per-application listeners with other libraries. The entry point is {@code ListenersSuite}. */
@NullMarked
package io.coordination.benchmarks.listeners;

import org.jspecify.annotations.NullMarked;
