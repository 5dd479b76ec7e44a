package io.coordination.spring.autoconfigure.internal.store;

import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.util.ClassUtils;

/** Reads the URL and driver of a pool to determine its database without opening a connection. */
public final class PoolAddress {

    /**
     * Whether Spring Boot's JDBC support is on the class path. In Spring Boot 4 it is a separate module that an R2DBC
     * application does not have.
     */
    private static final boolean HAS_BOOT_JDBC =
            ClassUtils.isPresent("org.springframework.boot.jdbc.DataSourceBuilder", PoolAddress.class.getClassLoader());

    private PoolAddress() {}

    /** Whether the URL refers to an in-memory database in this JVM. Returns false if the URL is unknown. */
    public static boolean isEmbedded(@Nullable SimpleDriverDataSource settings) {
        if (settings == null || settings.getDriver() == null) {
            return false;
        }
        return HAS_BOOT_JDBC
                ? EmbeddedDatabaseConnection.isEmbedded(
                        settings.getDriver().getClass().getName(), settings.getUrl())
                : String.valueOf(settings.getUrl()).startsWith("jdbc:h2:mem:");
    }

    /** Uses a connection to check whether the database is embedded. Returns false if the database does not respond. */
    static boolean isEmbeddedByConnection(DataSource pool) {
        try {
            return HAS_BOOT_JDBC && EmbeddedDatabaseConnection.isEmbedded(pool);
        } catch (RuntimeException unavailable) {
            return false;
        }
    }

    /** Whether the URL refers to PostgreSQL, or empty if the URL does not identify the database. */
    static Optional<Boolean> isPostgres(DataSource pool) {
        Optional<String> url = Optional.ofNullable(readConnectionSettings(pool)).map(SimpleDriverDataSource::getUrl);
        if (!HAS_BOOT_JDBC) {
            return url.map(jdbcUrl -> jdbcUrl.contains(":postgresql:"));
        }
        return url.map(DatabaseDriver::fromJdbcUrl)
                .filter(driver -> driver != DatabaseDriver.UNKNOWN)
                .map(driver -> driver == DatabaseDriver.POSTGRESQL);
    }

    /** Returns the connection settings of the pool, or null if they cannot be determined. */
    public static @Nullable SimpleDriverDataSource readConnectionSettings(DataSource pool) {
        if (!HAS_BOOT_JDBC) {
            return pool instanceof SimpleDriverDataSource direct ? direct : null;
        }
        try {
            SimpleDriverDataSource direct = DataSourceBuilder.derivedFrom(pool)
                    .type(SimpleDriverDataSource.class)
                    .build();
            return direct.getUrl() == null ? null : direct;
        } catch (RuntimeException unsupported) {
            return null;
        }
    }
}
