/** Breaks deadlocks whose threads run in several linked instances. Begin at {@link io.coordination.deadlock.DeadlockDetector}. */
@NullMarked
package io.coordination.deadlock;

import org.jspecify.annotations.NullMarked;
