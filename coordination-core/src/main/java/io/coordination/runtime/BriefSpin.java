package io.coordination.runtime;

import java.util.function.BooleanSupplier;

/** Waits a few microseconds without parking the thread, which would take longer. */
public final class BriefSpin {

    private static final int MOST = Runtime.getRuntime().availableProcessors() > 1 ? 200 : 0;

    private BriefSpin() {}

    /** {@return the last answer of {@code done}} Asks until it is yes, or for a few microseconds; only once on a single processor. */
    public static boolean until(BooleanSupplier done) {
        for (int i = 0; i < MOST; i++) {
            if (done.getAsBoolean()) {
                return true;
            }
            Thread.onSpinWait();
        }
        return done.getAsBoolean();
    }
}
