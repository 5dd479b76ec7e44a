package io.coordination.spring.autoconfigure.internal.startup;

/**
 * The names of the Spring Boot auto-configurations whose order matters to ours. Spring Boot 4 moved each of them
 * to a different package.
 */
public final class BootAutoConfigurationNames {

    public static final String DATA_SOURCE_3 =
            "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration";
    public static final String DATA_SOURCE_4 =
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration";
    public static final String R2DBC_3 = "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration";
    public static final String R2DBC_4 = "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration";
    public static final String TRANSACTION_3 =
            "org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration";
    public static final String TRANSACTION_4 =
            "org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration";
    public static final String REDIS_3 = "org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration";
    public static final String REDIS_4 = "org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration";
    public static final String JACKSON_3 = "org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration";
    public static final String JACKSON_4 = "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration";
    public static final String METRICS_3 =
            "org.springframework.boot.actuate.autoconfigure.metrics.MetricsAutoConfiguration";
    public static final String METRICS_4 =
            "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration";
    public static final String COMPOSITE_REGISTRY_3 =
            "org.springframework.boot.actuate.autoconfigure.metrics.CompositeMeterRegistryAutoConfiguration";
    public static final String COMPOSITE_REGISTRY_4 =
            "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration";

    public static final String WEBFLUX_ERRORS_3 =
            "org.springframework.boot.autoconfigure.web.reactive.error.ErrorWebFluxAutoConfiguration";
    public static final String WEBFLUX_ERRORS_4 =
            "org.springframework.boot.webflux.autoconfigure.error.ErrorWebFluxAutoConfiguration";

    private BootAutoConfigurationNames() {}
}
