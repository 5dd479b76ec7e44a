package io.coordination.jdbc.internal.connection;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The pool behind a data source, and its URL. It changes when the application replaces the pool or its URL.
 *
 * @param source the data source itself if its pool is of an unknown kind
 */
record Origin(DataSource source, boolean isKnown, @Nullable Object url) {

    /** Returns the origin of the calling thread's connections. */
    static Origin of(DataSource dataSource) {
        DataSource pool = KnownDataSources.findPool(dataSource);
        return pool == null
                ? new Origin(dataSource, false, null)
                : new Origin(pool, true, KnownDataSources.readUrl(pool));
    }

    /** Whether a thread without a tenant still has this origin. Takes no connection. */
    boolean isCurrent(DataSource dataSource) {
        return equals(of(dataSource))
                || equals(WithoutTenant.start(() -> of(dataSource)).join());
    }

    /** Opens a connection with the current settings of the pool, which it bypasses. */
    Connection open() throws SQLException {
        return WithoutTenant.call(() -> {
            try {
                ConnectionSettings settings = isKnown ? KnownDataSources.readSettings(source) : null;
                if (settings == null) {
                    throw new SQLException(
                            "the settings of a " + source.getClass().getName() + " are unknown");
                }
                return settings.open();
            } catch (RuntimeException | LinkageError failure) {
                throw new SQLException("the pool's settings cannot be used: " + failure, failure);
            }
        });
    }
}
