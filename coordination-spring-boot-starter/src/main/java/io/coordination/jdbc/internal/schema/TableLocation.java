package io.coordination.jdbc.internal.schema;

import io.coordination.jdbc.internal.connection.CachedRead;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Destination;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.connection.Priority;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Sql;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The schema in which the starter's own threads find the tables of a feature. A caller's connection may lead elsewhere,
 * if its data source or Hibernate selects a tenant. So a statement on such a connection names the schema, and runs only
 * if the connection is known to reach that database. Thread-safe.
 */
public final class TableLocation {

    /** @param schemaPrefix the schema and a dot, or an empty string if the configured name needs none */
    private record Place(Destination destination, String server, String schemaPrefix, String defaultSchema) {}

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final OwnConnections own;
    private final OwnConnections.Share connections;
    private final String table;
    private final CachedRead<Place> place;

    /** @param table one of the tables, which share a schema */
    public TableLocation(OwnConnections own, TableSet tables, String table) {
        this.own = own;
        this.connections = own.share(Priority.CALLER, tables.name());
        this.table = table;
        Database database = new Database(connections, TIMEOUT, tables);
        this.place = new CachedRead<>(() -> database.call(this::readPlace));
    }

    private Place readPlace(Session jdbc) {
        jdbc.execute("select 1 from " + table + " where 1 = 0");
        String qualified = table.contains(".") ? table : jdbc.dialect().qualify(jdbc, table);
        Place former = place.getIfKnown();
        if (former != null && !former.destination().equals(own.destination())) {
            log.warn(
                    "The table {} is in another database or schema from now on. The starter does not move its rows, including those that were written during the switch.",
                    table);
        }
        return new Place(
                own.destination(),
                jdbc.server(),
                qualified.substring(0, qualified.length() - table.length()),
                jdbc.catalog()
                        .map(catalog -> jdbc.queryForObject("select " + catalog.currentSchemaSql(), String.class))
                        .orElse(""));
    }

    /** Finds the tables ahead of the first caller, who may hold the last connection of the pool. */
    public void prepare() {
        place.get();
    }

    /** Returns SQL for the schema that a caller's connection has selected, which is empty without a tenant. */
    public Sql tenantSql(Session caller) {
        return new Sql(
                "coalesce(nullif(" + caller.catalog().orElseThrow().currentSchemaSql() + ", ?), '')",
                place.get().defaultSchema());
    }

    /** Whether {@link #findPrefix} finds the tables. */
    public boolean isReachedBy(Session caller) {
        return findPrefix(caller).isPresent();
    }

    /** Like {@link #findPrefix}, but throws an exception whose message starts with the given text. */
    public String requirePrefix(Session caller, String errorStart) {
        return findPrefix(caller).orElseThrow(() -> new IllegalStateException(errorStart + describeUnreached()));
    }

    /**
     * Returns the text that a statement on a caller's connection puts before the name of a table, or empty if that
     * connection does not reach the tables. Leaves its transaction intact, and usually sends nothing.
     */
    public Optional<String> findPrefix(Session caller) {
        // On the same server, a connection of a new pool still reaches the former tables, which nobody reads
        connections.follow(caller);
        Place known = place.getIfKnown();
        boolean isCurrent = known != null && known.destination().equals(own.destination());
        return prefixIfReached(caller, isCurrent ? place.get() : connections.refreshForCaller(place))
                // The first attempt may have found the table in another schema
                .or(() -> prefixIfReached(caller, place.get()));
    }

    private Optional<String> prefixIfReached(Session caller, Place known) {
        return Optional.of(known.schemaPrefix())
                .filter(prefix -> own.reaches(
                        caller,
                        prefix + table,
                        place::tryRefresh,
                        () -> connections.refreshForCaller(place).server()));
    }

    /** Returns the reason why a connection that {@link #isReachedBy} has rejected cannot be used, and the remedy. */
    public String describeUnreached() {
        return "the connection does not reach the table " + table
                + " that the instances read. It may lead to the database"
                + " of a tenant, or its user may lack the privileges. Give each tenant a schema in the database of that"
                + " table, with access to it, or do this work on a connection to that database.";
    }
}
