package io.coordination.spring.internal.lock;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockObserver;
import io.coordination.lock.Resource;
import io.coordination.redis.RedisWakeUps;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.store.RedisConnections;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.function.SingletonSupplier;

/** The background work for locks in Redis: wake-ups, and following a switched server. */
public final class RedisLockRuntime implements FeatureRuntime, LockObserver, AutoCloseable {

    public final WakeUpSubscription subscription;

    private final RedisConnections redis;
    private final ObjectProvider<DistributedLockManager> locks;

    public RedisLockRuntime(
            RedisConnections redis,
            RedisWakeUps wakeUps,
            ObjectProvider<DistributedLockManager> locks,
            LocalInstance instance) {
        this.redis = redis;
        this.locks = locks;
        this.subscription = new WakeUpSubscription(
                wakeUps::startListening,
                wakeUps::stopListening,
                wakeUps.wakeUps(),
                SingletonSupplier.of(locks::getObject)::obtain,
                instance);
    }

    /** The application's factory closes the connections of Lettuce, but not the separate pool of Jedis. */
    @Override
    public void register(Lifecycles lifecycles) {
        locks.ifUnique(redis::endLeasesOnSwitch);
        lifecycles
                .add("RedisPool", Phases.SOCKETS)
                .ignoreTestPauses()
                .onEveryStart(redis.dedicated()::startPool)
                .onPause(Lifecycles.immediately(redis.dedicated()::stopPool));
    }

    @Override
    public void waiting(Resource resource) {
        subscription.onWaiter();
    }

    @Override
    public void close() {
        subscription.close();
    }
}
