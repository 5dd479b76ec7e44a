package io.coordination.spring.autoconfigure;

import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/** Reads the address and the driver of a pool, so that no connection is needed to tell its database. */
final class PoolAddress {

    private PoolAddress() {}

    /** Whether the address names a database in the memory of this process. False if it is unknown. */
    static boolean isEmbedded(@Nullable SimpleDriverDataSource settings) {
        return settings != null
                && settings.getDriver() != null
                && EmbeddedDatabaseConnection.isEmbedded(
                        settings.getDriver().getClass().getName(), settings.getUrl());
    }

    /** Returns null if they are unknown. */
    static @Nullable SimpleDriverDataSource of(DataSource pool) {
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
