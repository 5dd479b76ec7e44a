package io.coordination.spring.autoconfigure;

/**
 * The names of the Spring Boot auto-configurations that must be applied before ours. Spring Boot 4 moved each of them
 * to a different package.
 */
final class BootAutoConfigurationNames {

    static final String DATA_SOURCE_3 = "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration";
    static final String DATA_SOURCE_4 = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration";
    static final String R2DBC_3 = "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration";
    static final String R2DBC_4 = "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration";
    static final String TRANSACTION_3 =
            "org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration";
    static final String TRANSACTION_4 =
            "org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration";
    static final String REDIS_3 = "org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration";
    static final String REDIS_4 = "org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration";
    static final String JACKSON_3 = "org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration";
    static final String JACKSON_4 = "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration";
    static final String METRICS_3 = "org.springframework.boot.actuate.autoconfigure.metrics.MetricsAutoConfiguration";
    static final String METRICS_4 =
            "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration";
    static final String COMPOSITE_REGISTRY_3 =
            "org.springframework.boot.actuate.autoconfigure.metrics.CompositeMeterRegistryAutoConfiguration";
    static final String COMPOSITE_REGISTRY_4 =
            "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration";

    private BootAutoConfigurationNames() {}
}
