package io.coordination.jdbc.internal.transaction;

import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Catalog;
import java.util.function.Predicate;

/**
 * Says which connection may replace a new one of the pool, although it may belong to another tenant.
 *
 * @param dependsOnTenant whether the statements depend on the schema of their connection
 */
public record Substitute(Predicate<Session> test, boolean dependsOnTenant) {

    /** Accepts a connection if the name cannot mean another table for another tenant. */
    public static Substitute withOnlyTable(String name) {
        return new Substitute(
                jdbc -> {
                    Catalog catalog = jdbc.catalog().orElseThrow();
                    return name.contains(".")
                            || (catalog.findSchemas(jdbc, name).size() == 1 && catalog.hasTable(jdbc, name));
                },
                true);
    }
}
