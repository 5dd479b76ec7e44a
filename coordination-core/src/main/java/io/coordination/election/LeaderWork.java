package io.coordination.election;

import java.util.function.BooleanSupplier;

/** One call that runs under a leadership. Compared by identity. */
final class LeaderWork {

    /** Asks the call to stop. */
    final Runnable stop;

    /** Whether the call is in {@link System#exit}, and so never ends. */
    final BooleanSupplier isExiting;

    LeaderWork(Runnable stop, BooleanSupplier isExiting) {
        this.stop = stop;
        this.isExiting = isExiting;
    }
}
