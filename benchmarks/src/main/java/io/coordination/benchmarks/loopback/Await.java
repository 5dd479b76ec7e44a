package io.coordination.benchmarks.loopback;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Polls for a condition that is expected to become true soon. */
public final class Await {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private Await() {}

    public static void until(BooleanSupplier condition, String description) throws InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException(
                        "Timed out after " + TIMEOUT.toSeconds() + " s waiting until " + description + ".");
            }
            TimeUnit.MILLISECONDS.sleep(5);
        }
    }
}
