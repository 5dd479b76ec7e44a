package io.coordination.spring.internal.store;

import io.coordination.lock.DistributedLockManager;
import io.coordination.redis.DedicatedRedisConnections;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.autoconfigure.CoordinationProperties.Redis;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/** Selects the Redis connection factory and the key prefix for locks, links and shared states. */
public final class RedisConnections implements ApplicationListener<ContextClosedEvent>, AutoCloseable {

    public final String prefix;

    private final Redis redis;
    private final ApplicationContext context;
    private @Nullable DedicatedRedisConnections dedicated;

    RedisConnections(CoordinationProperties properties, Environment environment, ApplicationContext context) {
        MissingNameException.requireName(
                "its Redis", () -> true, properties.redis().prefix(), properties, environment);
        this.redis = properties.redis();
        this.prefix = redis.effectivePrefix(environment);
        this.context = context;
    }

    public RedisConnectionFactory factory() {
        return NamedBean.find(
                RedisConnectionFactory.class,
                "coordination.redis.connection-factory",
                redis.connectionFactory(),
                context);
    }

    /**
     * Returns the dedicated connections, creating them on first use. They are not a bean, because the application's
     * factory must remain the only one.
     */
    public DedicatedRedisConnections dedicated() {
        if (dedicated == null) {
            dedicated = new DedicatedRedisConnections(factory());
        }
        return dedicated;
    }

    public void endLeasesOnSwitch(DistributedLockManager locks) {
        dedicated().onSwitch(new StoreSwitch("The connection factory of the locks leads to another Redis now.", locks));
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        // Events of child contexts are propagated to this context
        if (dedicated != null && event.getApplicationContext().equals(context)) {
            dedicated.keepAvailable();
        }
    }

    @Override
    public void close() {
        if (dedicated != null) {
            dedicated.close();
        }
    }
}
