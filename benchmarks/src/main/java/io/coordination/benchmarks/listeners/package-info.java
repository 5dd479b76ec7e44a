/** Listeners that run once for the application, beside their peers. Begin reading at {@code ListenersSuite}. */
@NullMarked
package io.coordination.benchmarks.listeners;

import org.jspecify.annotations.NullMarked;
