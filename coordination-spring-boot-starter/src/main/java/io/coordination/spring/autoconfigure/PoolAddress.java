package io.coordination.spring.autoconfigure;

import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.util.ClassUtils;

/** Reads the address and the driver of a pool, so that no connection is needed to tell its database. */
final class PoolAddress {

    /** Spring Boot 4 has these classes in a module that an application with R2DBC lacks. */
    private static final boolean HAS_BOOT_JDBC =
            ClassUtils.isPresent("org.springframework.boot.jdbc.DataSourceBuilder", PoolAddress.class.getClassLoader());

    private PoolAddress() {}

    /** Whether the address names a database in the memory of this process. False if it is unknown. */
    static boolean isEmbedded(@Nullable SimpleDriverDataSource settings) {
        if (settings == null || settings.getDriver() == null) {
            return false;
        }
        return HAS_BOOT_JDBC
                ? EmbeddedDatabaseConnection.isEmbedded(
                        settings.getDriver().getClass().getName(), settings.getUrl())
                : String.valueOf(settings.getUrl()).startsWith("jdbc:h2:mem:");
    }

    /** Asks the database itself whether it is embedded. False if it does not answer. */
    static boolean isEmbeddedByConnection(DataSource pool) {
        try {
            return HAS_BOOT_JDBC && EmbeddedDatabaseConnection.isEmbedded(pool);
        } catch (RuntimeException unavailable) {
            return false;
        }
    }

    /** Whether the address names PostgreSQL. Empty if it does not tell. */
    static Optional<Boolean> isPostgres(DataSource pool) {
        Optional<String> url = Optional.ofNullable(of(pool)).map(SimpleDriverDataSource::getUrl);
        if (!HAS_BOOT_JDBC) {
            return url.map(each -> each.contains(":postgresql:"));
        }
        return url.map(DatabaseDriver::fromJdbcUrl)
                .filter(driver -> driver != DatabaseDriver.UNKNOWN)
                .map(driver -> driver == DatabaseDriver.POSTGRESQL);
    }

    /** Returns null if they are unknown. */
    static @Nullable SimpleDriverDataSource of(DataSource pool) {
        if (!HAS_BOOT_JDBC) {
            return pool instanceof SimpleDriverDataSource direct ? direct : null;
        }
        try {
            SimpleDriverDataSource direct = DataSourceBuilder.derivedFrom(pool)
                    .type(SimpleDriverDataSource.class)
                    .build();
            return direct.getUrl() == null ? null : direct;
        } catch (RuntimeException notTold) {
            return null;
        }
    }
}
