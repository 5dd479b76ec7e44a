/**
 * Breaks deadlocks between threads on several linked instances. The entry point is
 * {@link io.coordination.deadlock.DeadlockDetector}.
 */
@NullMarked
package io.coordination.deadlock;

import org.jspecify.annotations.NullMarked;
