package io.coordination.spring.internal.lock;

import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockObserver;
import io.coordination.lock.Resource;
import io.coordination.runtime.LogText;
import io.coordination.runtime.SerialTask;
import io.coordination.runtime.Workers;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.link.LocalInstance;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.function.SingletonSupplier;

/** The background work for locks in a database: wake-ups, the removal of old rows, and following a switched database. */
public final class JdbcLockRuntime implements FeatureRuntime, LockObserver, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private record Policy(Duration retention, Duration interval) {}

    private static final Policy SMALL_TABLE = new Policy(Duration.ofDays(1), Duration.ofHours(1));
    private static final Policy LARGE_TABLE = new Policy(Duration.ofHours(1), Duration.ofMinutes(10));
    private static final int LARGE_TABLE_ROWS = 100_000;

    public final WakeUpSubscription subscription;

    private final LockConnections connections;
    private final JdbcLeaseStore store;
    private final SerialTask sweeper;
    private final ObjectProvider<DistributedLockManager> locks;

    public JdbcLockRuntime(
            LockConnections connections,
            JdbcLeaseStore store,
            JdbcWakeUps wakeUps,
            ObjectProvider<DistributedLockManager> locks,
            LocalInstance instance) {
        this.connections = connections;
        this.locks = locks;
        this.subscription = wakeUps.createSubscription(SingletonSupplier.of(locks::getObject)::obtain, instance);
        this.store = store;
        this.sweeper = new SerialTask(
                "Deleting the rows of old locks",
                this::sweep,
                Workers.onDemand("coordination-sweeper"),
                instance.time(),
                instance.maintenance());
        // Sweep soon, because an instance may not live for an hour
        schedule(LARGE_TABLE);
    }

    @Override
    public void register(Lifecycles lifecycles) {
        locks.ifUnique(connections::endLeasesOnSwitch);
        lifecycles
                .add("WakeUp", Phases.SOCKETS)
                .ignoreTestPauses()
                .onEveryStart(subscription::resume)
                .onPause(Lifecycles.immediately(subscription::suspend));
    }

    @Override
    public void waiting(Resource resource) {
        subscription.onWaiter();
    }

    /** A row lets the next token rise even if the database's clock was set back, so a small table keeps it for a day. */
    private void sweep() {
        Policy policy = LARGE_TABLE;
        try {
            policy = store.hasRows(LARGE_TABLE_ROWS) ? LARGE_TABLE : SMALL_TABLE;
            log.debug(
                    "Deleted {} lock rows that had been unused for {}",
                    store.sweep(policy.retention()),
                    policy.retention());
        } catch (SQLException | RuntimeException failure) {
            log.atLevel(sweeper.isStopped() ? Level.DEBUG : Level.WARN)
                    .log(
                            "Old lock rows could not be deleted; the cleanup will be repeated: {}",
                            LogText.describe(failure));
        }
        schedule(policy);
    }

    private void schedule(Policy policy) {
        Duration mean = policy.interval();
        sweeper.requestAfter(
                mean.dividedBy(2).plusMillis(ThreadLocalRandom.current().nextLong(mean.toMillis())));
    }

    @Override
    public void close() {
        sweeper.cancel();
        subscription.close();
    }
}
