package io.coordination.spring.internal.store;

import io.coordination.jdbc.internal.dialect.DatabaseProduct;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.jdbc.DataSourceBuilder;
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

    /** Whether the database is in the memory of this JVM. Opens a connection only if the URL is unknown. */
    static boolean isEmbedded(DataSource pool) {
        SimpleDriverDataSource settings = readConnectionSettings(pool);
        if (settings != null && settings.getDriver() != null) {
            return hasEmbeddedUrl(pool);
        }
        try {
            return HAS_BOOT_JDBC && EmbeddedDatabaseConnection.isEmbedded(pool);
        } catch (RuntimeException unavailable) {
            return false;
        }
    }

    /** Whether the URL refers to an in-memory database in this JVM. Returns false if the URL is unknown. */
    private static boolean hasEmbeddedUrl(DataSource pool) {
        SimpleDriverDataSource settings = readConnectionSettings(pool);
        if (settings == null || settings.getDriver() == null) {
            return false;
        }
        return HAS_BOOT_JDBC
                ? EmbeddedDatabaseConnection.isEmbedded(
                        settings.getDriver().getClass().getName(), settings.getUrl())
                : DatabaseProduct.isInMemory(String.valueOf(settings.getUrl()));
    }

    static Optional<String> readUrl(DataSource pool) {
        return Optional.ofNullable(readConnectionSettings(pool)).map(SimpleDriverDataSource::getUrl);
    }

    /** Returns the connection settings of the pool, or null if they cannot be determined. */
    private static @Nullable SimpleDriverDataSource readConnectionSettings(DataSource pool) {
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
