package io.coordination.spring.autoconfigure;

import io.coordination.spring.autoconfigure.CoordinationProperties.Redis;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/** Chooses the Redis of locks, links and shared states, and the prefix of their keys. */
final class RedisConnections {

    final String prefix;

    private final Redis redis;
    private final ListableBeanFactory beans;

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
}
