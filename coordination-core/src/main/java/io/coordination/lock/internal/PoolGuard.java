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
 * Watches the rollback on the calling thread until it is closed. Callers that wait within their transactions can hold
 * all connections, while the rollback holds their lock and needs a connection. The guard then refuses them.
 */
public final class PoolGuard implements AutoCloseable {

    /** The waits in this JVM whose threads keep a connection, with the checks whether its pool is full. */
    static final Map<Wait, BooleanSupplier> WAITS = new ConcurrentHashMap<>();

    /** A pool that is merely busy has given the rollback a connection within this time. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /** Other callers may take the freed connections first, and then wait too. */
    private static final Duration INTERVAL = Duration.ofMillis(50);

    private final RunningBody rollback = new RunningBody();
    private final String id;
    private final BiFunction<Duration, Runnable, Scheduler.Scheduled> timer;
    private final LongSupplier progress;
    private final Predicate<Wait> isSuspect;
    private volatile Scheduler.Scheduled nextCheck;
    private volatile boolean isClosed;

    /** @param progress changes as long as connections are released */
    public PoolGuard(
            String id,
            BiFunction<Duration, Runnable, Scheduler.Scheduled> timer,
            LongSupplier progress,
            Predicate<Wait> isSuspect) {
        this.id = id;
        this.timer = timer;
        this.progress = progress;
        this.isSuspect = isSuspect;
        this.nextCheck = timer.apply(PATIENCE, () -> check(-1));
    }

    private void check(long lastProgress) {
        long current = progress.getAsLong();
        // A pool does not say who waits for it, but each is entered through this method of DataSource
        if (current == lastProgress && !WAITS.isEmpty() && rollback.isWaitingIn("getConnection")) {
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
        if (!isClosed) {
            nextCheck = timer.apply(INTERVAL, () -> check(current));
        }
    }

    @Override
    public void close() {
        isClosed = true;
        rollback.leave();
        nextCheck.cancel();
    }
}
