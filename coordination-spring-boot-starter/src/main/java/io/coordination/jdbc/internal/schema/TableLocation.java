package io.coordination.jdbc.internal.schema;

import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.RequestBatcher;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.DriverTransactionStatus;
import io.coordination.runtime.Workers;
import java.sql.Connection;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The database and the schema in which the starter's own threads find the tables of a feature. A caller's connection
 * may lead elsewhere, if its data source or Hibernate selects a tenant. So a statement on such a connection names the
 * schema, and runs only if the connection is known to reach that database. Thread-safe.
 */
public final class TableLocation {

    /** @param schemaPrefix the schema and a dot, or an empty string if the configured name needs none */
    private record Place(
            Dialect dialect, String url, @Nullable String server, String catalog, String schemaPrefix) {}

    private record Check(boolean isReached, long at) {}

    /** A connection that was rejected may have got its privileges since. */
    private static final long RECHECK_AFTER_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final String table;

    /** Concurrent callers share one read. */
    private final RequestBatcher<Boolean, Place> reads;

    /** By physical connection, which never changes its server, but may share its URL with other tenants. */
    private final Map<Connection, Check> checks = Collections.synchronizedMap(new WeakHashMap<>());

    private volatile @Nullable Place place;

    /** @param table one of the feature's tables, which share a schema */
    public TableLocation(Database database, String table) {
        this.table = table;
        this.reads = new RequestBatcher<>(Workers.onDemand("coordination-tables"), Integer.MAX_VALUE, batch -> {
            Place found = database.call(this::readPlace);
            place = found;
            return request -> found;
        });
    }

    private Place readPlace(Session jdbc) {
        Dialect dialect = jdbc.dialect();
        jdbc.execute("select 1 from " + table + " where 1 = 0");
        String qualified = table.contains(".") ? table : dialect.qualify(jdbc, table);
        return new Place(
                dialect,
                jdbc.url(),
                serverOf(jdbc, dialect),
                jdbc.catalogName(),
                qualified.substring(0, qualified.length() - table.length()));
    }

    /** Finds the tables ahead of the first caller, who may hold the last connection of the pool. */
    public void prepare() {
        place();
    }

    private Place place() {
        Place known = place;
        return known == null ? reads.send(true) : known;
    }

    /** Returns the name under which any connection to the database finds one of the tables. */
    public String qualify(String name) {
        return place().schemaPrefix() + name;
    }

    /** Whether a caller's connection reaches the tables. Leaves its transaction intact, and usually sends nothing. */
    public boolean isReachedBy(Session caller) {
        Connection physical = DriverTransactionStatus.unwrap(caller.connection());
        Check check = checks.get(physical);
        if (check == null || (!check.isReached() && System.nanoTime() - check.at() > RECHECK_AFTER_NANOS)) {
            // The second look reports a missing table, and notices a restarted server or a replaced pool
            check = new Check(reaches(caller, place()) || reaches(caller, reads.send(true)), System.nanoTime());
            checks.put(physical, check);
        }
        return check.isReached();
    }

    private boolean reaches(Session caller, Place own) {
        return caller.dialect().equals(own.dialect())
                && isSameServer(caller, own)
                && (!own.dialect().isSupported()
                        || own.dialect().reachesTable(caller, own.schemaPrefix() + table, own.catalog()));
    }

    /** One URL may lead to several servers of a cluster, and one server may have several URLs. */
    private static boolean isSameServer(Session caller, Place own) {
        return own.url().equals(caller.url())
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
