package io.coordination.lock.internal;

import io.coordination.runtime.LogText;
import io.coordination.runtime.RunningBody;
import io.coordination.time.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Watches a rollback. Callers that wait within their transactions can hold all connections, while the rollback holds
 * their lock and needs a connection. The guard then refuses them.
 *
 * @param doubt how long a rollback is assumed to need no connection, unless its thread asks for one
 * @param progress changes as long as connections are released
 */
public record PoolGuard(
        String id,
        Duration doubt,
        BiFunction<Duration, Runnable, Scheduler.Scheduled> timer,
        LongSupplier progress,
        Predicate<Wait> isSuspect) {

    /** The waits in this JVM whose threads keep a connection, with the checks whether its pool is full. */
    static final Map<Wait, BooleanSupplier> WAITS = new ConcurrentHashMap<>();

    /** A pool that is merely busy has given the rollback a connection within this time. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /** Other callers may take the freed connections first, and then wait too. */
    private static final Duration INTERVAL = Duration.ofMillis(50);

    /** Watches the rollback on the calling thread. Returns the action that ends this, on the same thread. */
    public Runnable start() {
        RunningBody rollback = new RunningBody();
        Scheduler.Scheduled first = timer.apply(PATIENCE, () -> check(rollback, -1, doubt.minus(PATIENCE)));
        return () -> {
            rollback.leave();
            first.cancel();
        };
    }

    private void check(RunningBody rollback, long lastProgress, Duration doubtLeft) {
        if (rollback.hasEnded()) {
            return;
        }
        long current = progress.getAsLong();
        // A pool does not say who waits for it, and that may be a thread to which the rollback has handed its work
        if (current == lastProgress
                && !WAITS.isEmpty()
                && (doubtLeft.isNegative() || rollback.isAskingForConnection())) {
            String explanation =
                    "This caller was rejected to avoid a deadlock: it waited inside a transaction while the rollback of "
                            + LogText.of(id)
                            + " needed a connection from the exhausted pool. Retry, and acquire the lock before starting the transaction.";
            Map.copyOf(WAITS).forEach((wait, isPoolFull) -> {
                if (isSuspect.test(wait) && isPoolFull.getAsBoolean()) {
                    wait.refuse(explanation);
                }
            });
        }
        var _ = timer.apply(INTERVAL, () -> check(rollback, current, doubtLeft.minus(INTERVAL)));
    }
}
