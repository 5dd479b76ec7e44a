package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.dialect.Catalog;
import java.util.function.Predicate;

/**
 * Says which connection may replace a new one of the pool, although it may belong to another tenant.
 *
 * @param isLastResort whether that is allowed only if the pool is full, and behind a wrapper that may choose the tenant
 */
public record Substitute(Predicate<Session> test, boolean isLastResort) {

    static final Substitute NONE = lastResort(connection -> false);

    /** For statements that have the same effect for every tenant. */
    public static Substitute always(Predicate<Session> reachesTables) {
        return new Substitute(reachesTables, false);
    }

    public static Substitute lastResort(Predicate<Session> reachesTables) {
        return new Substitute(reachesTables, true);
    }

    /** Accepts a connection if the name cannot mean another table for another tenant. */
    public static Substitute withOnlyTable(String name) {
        return lastResort(jdbc -> {
            Catalog catalog = jdbc.catalog().orElseThrow();
            return name.contains(".") || (catalog.findSchemas(jdbc, name).size() == 1 && catalog.hasTable(jdbc, name));
        });
    }
}
