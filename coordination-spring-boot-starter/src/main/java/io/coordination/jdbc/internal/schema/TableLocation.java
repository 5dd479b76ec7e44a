package io.coordination.jdbc.internal.schema;

import io.coordination.jdbc.internal.connection.CachedRead;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Destination;
import io.coordination.jdbc.internal.connection.PendingLookupException;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.DriverTransactionStatus;
import io.coordination.jdbc.internal.dialect.Sql;
import java.sql.Connection;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The database and the schema in which the starter's own threads find the tables of a feature. A caller's connection
 * may lead elsewhere, if its data source or Hibernate selects a tenant. So a statement on such a connection names the
 * schema, and runs only if the connection is known to reach that database. Thread-safe.
 */
public final class TableLocation {

    /** @param schemaPrefix the schema and a dot, or an empty string if the configured name needs none */
    private record Place(
            Dialect dialect,
            Destination destination,
            int urlHash,
            @Nullable String server,
            String schemaPrefix,
            String defaultSchema) {}

    private record Check(Place place, boolean isReached, long at) {}

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /** A connection that was rejected may have got its privileges since. */
    private static final long RECHECK_AFTER_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final String table;

    private final CachedRead<Place> place;

    /** By physical connection, which never changes its server, but may share its URL with other tenants. */
    private final Map<Connection, Check> checks = Collections.synchronizedMap(new WeakHashMap<>());

    /** @param table one of the feature's tables, which share a schema */
    public TableLocation(Database database, String table) {
        this.table = table;

        this.place = new CachedRead<>(() -> database, this::readPlace);
    }

    private Place readPlace() {
        Place former = place.getIfKnown();
        Place present = place.confirmedDatabase().call(this::readPlace);
        if (former != null && !present.destination().equals(former.destination())) {
            log.warn(
                    "The table {} is in another database or schema from now on. The starter does not move its rows, including those that were written during the switch.",
                    table);
        }
        return present;
    }

    private Place readPlace(Session jdbc) {
        Dialect dialect = jdbc.dialect();
        jdbc.execute("select 1 from " + table + " where 1 = 0");
        String qualified = table.contains(".") ? table : dialect.qualify(jdbc, table);
        return new Place(
                dialect,
                jdbc.destination(),
                jdbc.urlHash(),
                serverOf(jdbc, dialect),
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
     * Returns the text that a statement on a caller's connection puts before the name of a table, or empty if that connection does not reach the tables. Leaves its transaction intact, and usually sends nothing.
     */
    public Optional<String> findPrefix(Session caller) {
        // On the same server, a connection of a new pool still reaches the former tables, which nobody reads
        Place known = place.tryGetCurrent();
        if (known == null) {
            return Optional.of(requireFormerDestination(caller).schemaPrefix());
        }
        Check check = check(caller, known);
        return check.isReached() ? Optional.of(check.place().schemaPrefix()) : Optional.empty();
    }

    /**
     * The lookup needs a connection of the new pool, and the callers that wait for it may hold all of them. A caller that leads elsewhere than before may have a tenant, or show a switch. Refusing it frees its connection.
     */
    private Place requireFormerDestination(Session caller) {
        Place former = place.get();
        if (!former.destination().equals(caller.destination())) {
            throw new PendingLookupException(table, place::refresh);
        }
        return former;
    }

    private Check check(Session caller, Place cached) {
        Connection physical = DriverTransactionStatus.unwrap(caller.connection());
        Check last = checks.get(physical);
        if (last != null
                && last.place().equals(cached)
                && (last.isReached() || System.nanoTime() - last.at() < RECHECK_AFTER_NANOS)) {
            return last;
        }
        Place known = place.noticesSwitches() ? cached : lookForSwitch(caller, cached);
        boolean isReached = reaches(caller, known);
        if (!isReached) {
            // The second look reports a missing table, and notices a restarted server
            boolean isOfAnotherPool = place.noticesSwitches() && known.urlHash() != caller.urlHash();
            known = isOfAnotherPool ? place.refresh() : Objects.requireNonNullElse(place.tryRefresh(), known);
            isReached = reaches(caller, known);
        }
        Check check = new Check(known, isReached, System.nanoTime());
        checks.put(physical, check);
        return check;
    }

    private Place lookForSwitch(Session caller, Place cached) {
        if (cached.urlHash() != caller.urlHash()) {
            Place present = place.tryRefresh();
            if (present == null) {
                throw new PendingLookupException(table, place::refresh);
            }
            return present;
        }
        // Another schema under the same URL is usually that of a tenant, who may hold the last connection of the pool
        return cached.destination().equals(caller.destination())
                ? cached
                : Objects.requireNonNullElse(place.tryRefresh(), cached);
    }

    private boolean reaches(Session caller, Place own) {
        return caller.dialect().equals(own.dialect())
                && isSameServer(caller, own)
                && (!own.dialect().isSupported()
                        || own.dialect()
                                .reachesTable(
                                        caller,
                                        own.schemaPrefix() + table,
                                        String.valueOf(own.destination().catalog())));
    }

    /** One URL may lead to several servers of a cluster, and one server may have several URLs. */
    private static boolean isSameServer(Session caller, Place own) {
        return own.destination().url().equals(caller.url())
                || (own.server() != null && own.server().equals(serverOf(caller, own.dialect())));
    }

    private static @Nullable String serverOf(Session jdbc, Dialect dialect) {
        String query = dialect.serverIdentityQuery();
        return query == null ? null : jdbc.queryForObject(query, String.class);
    }

    /** Returns the reason why a connection that {@link #isReachedBy} has rejected cannot be used, and the remedy. */
    public String describeUnreached() {
        return "the connection does not reach the table " + table
                + " that the instances read. It may lead to the database"
                + " of a tenant, or its user may lack the privileges. Give each tenant a schema in the database of that"
                + " table, with access to it, or do this work on a connection to that database.";
    }
}
