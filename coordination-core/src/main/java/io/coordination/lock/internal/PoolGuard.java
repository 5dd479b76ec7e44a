package io.coordination.lock.internal;

import io.coordination.ProcessId;
import io.coordination.lock.Deadlock;
import io.coordination.lock.Holder;
import io.coordination.lock.Resource;
import io.coordination.runtime.LogText;
import io.coordination.runtime.RunningBody;
import io.coordination.time.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The wait of a rollback for a connection. Callers that wait within their transactions can hold all connections, so this
 * is an edge to them while the rollback is starved. It watches the thread that creates it.
 */
public final class PoolGuard extends Wait {

    /** The waits in this JVM whose threads keep a connection. */
    static final Map<Wait, PoolCheck> WAITS = new ConcurrentHashMap<>();

    /** A pool that is merely busy has given the rollback a connection within this time. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /** Other callers may take the freed connections first, and then wait too. */
    private static final Duration INTERVAL = Duration.ofMillis(50);

    private final RunningBody rollback = new RunningBody();
    private final BiFunction<Duration, Runnable, Scheduler.Scheduled> timer;
    private final LongSupplier progress;
    private volatile boolean isStarved;

    /**
     * @param owners those that cannot end during the rollback
     * @param progress changes as long as connections are released
     */
    public PoolGuard(
            String id,
            List<LeaseOwner> owners,
            BiFunction<Duration, Runnable, Scheduler.Scheduled> timer,
            LongSupplier progress) {
        super(
                owners,
                number -> new Deadlock.Wait(
                        new Holder(new ProcessId("rollbacks", 0), id),
                        number,
                        Long.MAX_VALUE,
                        List.of(Resource.named("connection"))));
        this.timer = timer;
        this.progress = progress;
    }

    /**
     * Returns the action that ends the watch, on the same thread.
     *
     * @param doubt how long a rollback is assumed to need no connection, unless its thread asks for one
     * @param poolCheck null unless that thread keeps another connection meanwhile
     */
    public Runnable start(Duration doubt, @Nullable PoolCheck poolCheck) {
        begin(poolCheck);
        Scheduler.Scheduled first = timer.apply(PATIENCE, () -> check(-1, doubt.minus(PATIENCE)));
        return () -> {
            rollback.leave();
            close();
            first.cancel();
        };
    }

    private void check(long lastProgress, Duration doubt) {
        long current = progress.getAsLong();
        // A pool does not say who waits for it, and that may be a thread to which the rollback has handed its work
        isStarved = current == lastProgress && !WAITS.isEmpty() && rollback.mayNeedConnection(doubt.isNegative());
        if (isStarved) {
            breakDeadlocks();
        }
        if (!rollback.hasEnded()) {
            var _ = timer.apply(INTERVAL, () -> check(current, doubt.minus(INTERVAL)));
        }
    }

    /** Returns why a victim is refused if it keeps a connection and its cycle has a starved rollback, and otherwise null. */
    public static @Nullable String explain(Wait victim, Stream<Wait> cycle) {
        return cycle.filter(wait -> wait instanceof PoolGuard && WAITS.containsKey(victim))
                .map(
                        guard ->
                                "This caller was rejected to avoid a deadlock: it waited inside a transaction while the rollback of "
                                        + LogText.of(guard.description.caller().thread())
                                        + " needed a connection from the exhausted pool. Retry, and acquire the lock before starting the transaction.")
                .findAny()
                .orElse(null);
    }

    @Override
    protected boolean blocksThread() {
        return isStarved;
    }

    /** One stuck caller is enough, because the others may wait for holders that wait for the pool. */
    @Override
    public List<LeaseOwner> findBlockers(Resource wanted) {
        return WAITS.entrySet().stream()
                // A wait without a deadline cannot give way
                .filter(entry -> entry.getKey().description.deadlineMicros() < Long.MAX_VALUE
                        && entry.getValue().isExhaustedBy(WAITS.values()))
                .map(entry -> entry.getKey().owners.getFirst())
                .toList();
    }

    /** A rollback never gives way. */
    @Override
    public void abort(Deadlock deadlock, @Nullable String poolProblem) {}
}
