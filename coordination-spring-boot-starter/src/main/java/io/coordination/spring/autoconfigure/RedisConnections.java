package io.coordination.spring.autoconfigure;

import io.coordination.redis.DedicatedRedisConnections;
import io.coordination.spring.autoconfigure.CoordinationProperties.Redis;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/** Chooses the Redis of locks, links and shared states, and the prefix of their keys. */
final class RedisConnections implements AutoCloseable {

    final String prefix;

    private final Redis redis;
    private final ListableBeanFactory beans;
    private @Nullable DedicatedRedisConnections dedicated;

    RedisConnections(CoordinationProperties properties, Environment environment, ListableBeanFactory beans) {
        this.redis = properties.redis();
        this.prefix = redis.effectivePrefix(environment);
        this.beans = beans;
    }

    RedisConnectionFactory factory() {
        return NamedBean.of(
                RedisConnectionFactory.class,
                "coordination.redis.connection-factory",
                redis.connectionFactory(),
                beans);
    }

    /** Made for the first bean that needs them. They are no bean, as the application must keep its only factory. */
    DedicatedRedisConnections dedicated() {
        if (dedicated == null) {
            dedicated = new DedicatedRedisConnections(factory());
        }
        return dedicated;
    }

    @Override
    public void close() {
        if (dedicated != null) {
            dedicated.close();
        }
    }
}
