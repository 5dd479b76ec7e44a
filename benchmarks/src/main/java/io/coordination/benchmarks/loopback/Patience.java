package io.coordination.benchmarks.loopback;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Polls for a condition that is expected to become true soon. */
public final class Patience {

    private static final Duration MOST = Duration.ofSeconds(60);

    private Patience() {}

    public static void until(BooleanSupplier done, String what) throws InterruptedException {
        long end = System.nanoTime() + MOST.toNanos();
        while (!done.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("Timed out after " + MOST.toSeconds() + " s waiting until " + what + ".");
            }
            TimeUnit.MILLISECONDS.sleep(5);
        }
    }
}
