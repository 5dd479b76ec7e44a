package io.coordination.spring.internal.lock;

import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockObserver;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.link.LocalInstance;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.function.SingletonSupplier;

/** The background work for locks in a database: wake-ups, the removal of old rows, and following a switched database. */
public final class JdbcLockRuntime implements FeatureRuntime, LockObserver, AutoCloseable {

    public final WakeUpSubscription subscription;

    private final LockConnections connections;
    private final LockTableSweeper sweeper;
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
        this.sweeper = new LockTableSweeper(store, instance.time(), instance.scheduler());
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

    @Override
    public void close() {
        sweeper.close();
        subscription.close();
    }
}
