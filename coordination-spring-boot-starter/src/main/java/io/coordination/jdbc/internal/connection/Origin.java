package io.coordination.jdbc.internal.connection;

import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The pool behind a data source, and its URL. It changes when the application replaces the pool or its URL. Both are null if the pool is of an unknown kind.
 */
public record Origin(@Nullable DataSource pool, @Nullable Object url) {

    private static final WithoutTenant WORKER = new WithoutTenant();

    /** Returns the origin of the calling thread's connections. */
    static Origin of(DataSource dataSource) {
        DataSource pool = KnownDataSources.findPool(dataSource);
        return new Origin(pool, pool == null ? null : KnownDataSources.readUrl(pool));
    }

    static Origin withoutTenant(DataSource dataSource) {
        return WORKER.get(() -> of(dataSource));
    }

    /** Whether a thread without a tenant still has this origin. Takes no connection. */
    boolean isCurrent(DataSource dataSource) {
        return equals(of(dataSource)) || equals(withoutTenant(dataSource));
    }

    boolean isKnown() {
        return pool != null;
    }
}
