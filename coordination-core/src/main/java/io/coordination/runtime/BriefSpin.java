package io.coordination.runtime;

import io.coordination.Internal;
import java.util.function.BooleanSupplier;

/**
 * Spins for a few microseconds instead of parking the thread, which would take longer.
 *
 * @hidden
 */
@Internal
public final class BriefSpin {

    private static final int MAX_SPINS = Runtime.getRuntime().availableProcessors() > 1 ? 200 : 0;

    private BriefSpin() {}

    /**
     * {@return the last result of {@code condition}} Polls until it is true or a few microseconds have passed; on a
     * single processor, it polls only once.
     */
    public static boolean until(BooleanSupplier condition) {
        for (int i = 0; i < MAX_SPINS; i++) {
            if (condition.getAsBoolean()) {
                return true;
            }
            Thread.onSpinWait();
        }
        return condition.getAsBoolean();
    }
}
