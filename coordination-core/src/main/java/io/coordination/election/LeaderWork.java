package io.coordination.election;

import java.util.function.BooleanSupplier;

/** One call that runs during a leadership term. Compared by identity. */
final class LeaderWork {

    /** Signals the call to stop. */
    final Runnable stopAction;

    /** Whether the call is blocked in {@link System#exit} and will therefore never return. */
    final BooleanSupplier isExiting;

    LeaderWork(Runnable stopAction, BooleanSupplier isExiting) {
        this.stopAction = stopAction;
        this.isExiting = isExiting;
    }
}
