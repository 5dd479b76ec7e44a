package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.loopback.Loopback;
import java.util.List;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.observation.LettuceObservationAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;

/** The stores that are measured, with the properties that connect an application to each. */
public enum Store {
    POSTGRESQL("PostgreSQL"),
    MARIADB("MariaDB"),
    REDIS("Redis");

    /** Disables Actuator's observation of each Redis command, which would slow down the baseline commands. */
    private static final String EXCLUDE_PROPERTY_PREFIX =
            "spring.autoconfigure.exclude=" + LettuceObservationAutoConfiguration.class.getName() + ",";

    private final String label;

    Store(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    /**
     * Returns the properties that connect an application to this store.
     *
     * @param database the name of the database; ignored by Redis
     */
    List<String> properties(int port, String database) {
        String address = Loopback.host() + ":" + port;
        return switch (this) {
            case POSTGRESQL -> jdbcProperties("jdbc:postgresql://" + address + "/" + database, "postgres");
            case MARIADB ->
                jdbcProperties("jdbc:mariadb://" + address + "/" + database + "?createDatabaseIfNotExist=true", "root");
            case REDIS ->
                List.of(
                        "coordination.store=redis",
                        "spring.data.redis.host=" + Loopback.host(),
                        "spring.data.redis.port=" + port,
                        "spring.data.redis.repositories.enabled=false",
                        EXCLUDE_PROPERTY_PREFIX + DataSourceAutoConfiguration.class.getName());
        };
    }

    public static List<String> jdbcProperties(String url, String user) {
        return List.of(
                "coordination.store=jdbc",
                "coordination.jdbc.initialize-schema=always",
                "spring.datasource.url=" + url,
                "spring.datasource.username=" + user,
                EXCLUDE_PROPERTY_PREFIX + DataRedisAutoConfiguration.class.getName());
    }
}
