package io.coordination.spring.autoconfigure;

import io.coordination.redis.DedicatedRedisConnections;
import io.coordination.spring.autoconfigure.CoordinationProperties.Redis;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/** Chooses the Redis of locks, links and shared states, and the prefix of their keys. */
final class RedisConnections implements ApplicationListener<ContextClosedEvent>, AutoCloseable {

    final String prefix;

    private final Redis redis;
    private final ApplicationContext context;
    private @Nullable DedicatedRedisConnections dedicated;

    RedisConnections(CoordinationProperties properties, Environment environment, ApplicationContext context) {
        this.redis = properties.redis();
        this.prefix = redis.effectivePrefix(environment);
        this.context = context;
    }

    RedisConnectionFactory factory() {
        return NamedBean.of(
                RedisConnectionFactory.class,
                "coordination.redis.connection-factory",
                redis.connectionFactory(),
                context);
    }

    /** Made for the first bean that needs them. They are no bean, as the application must keep its only factory. */
    DedicatedRedisConnections dedicated() {
        if (dedicated == null) {
            dedicated = new DedicatedRedisConnections(factory());
        }
        return dedicated;
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        // Child contexts pass their events on to this one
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
