package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.dialect.Dialect;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Where a data source leads on a thread without a tenant, as one of its connections has shown. Thread-safe. */
final class Route {

    static final String DIFFERENCE = "a connection opened with the pool's settings points to a different database or"
            + " schema, or has different privileges";

    final Origin origin;
    final Destination destination;
    final Dialect dialect;
    final String login;

    /** Also depends on the parameters of the URL, which may select a schema. */
    final int urlHash;

    final long checkedAt = System.nanoTime();

    /** The tables that this connection cannot read, although those of the application can. */
    final Set<String> deniedTables = ConcurrentHashMap.newKeySet();

    /** Why own connections cannot be used, or null if they can. */
    volatile @Nullable String problem;

    /** Whether the pool's settings are only trusted, because the pool has not answered yet. */
    volatile boolean isAssumed;

    /** Whether a connection has led elsewhere since. */
    volatile boolean isOutdated;

    Route(Origin origin, Session jdbc) {
        this.origin = origin;
        this.destination = jdbc.destination();
        this.dialect = jdbc.dialect();
        this.login = jdbc.login();
        this.urlHash = jdbc.urlHash();
    }

    /** Returns why the feature of this table must use the application's pool, or null if it need not. */
    @Nullable
    String problemWith(String table) {
        return deniedTables.contains(table) ? DIFFERENCE : problem;
    }
}
