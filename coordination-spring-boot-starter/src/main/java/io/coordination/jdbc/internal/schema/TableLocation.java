package io.coordination.jdbc.internal.schema;

import io.coordination.jdbc.internal.connection.CachedRead;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Origin;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.DriverTransactionStatus;
import java.sql.Connection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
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
            Origin origin,
            Dialect dialect,
            String url,
            int urlHash,
            @Nullable String server,
            String catalog,
            String schemaPrefix) {}

    private record Check(Place place, boolean isReached, long at) {}

    /** A connection that was rejected may have got its privileges since. */
    private static final long RECHECK_AFTER_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Database database;
    private final String table;

    private final CachedRead<Place> place;

    /** By physical connection, which never changes its server, but may share its URL with other tenants. */
    private final Map<Connection, Check> checks = Collections.synchronizedMap(new WeakHashMap<>());

    /** The physical connections with another URL that are no sign of a switch. */
    private final Set<Connection> ofTenants =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /** @param table one of the feature's tables, which share a schema */
    public TableLocation(Database database, String table) {
        this.table = table;
        this.database = database;
        this.place = new CachedRead<>(this::readPlace);
    }

    private Place readPlace() {
        Origin origin = database.origin();
        Place former = place.getIfKnown();
        boolean isReplaced = former != null && !former.origin().equals(origin);
        return (isReplaced ? database.impatient(place::forget) : database).call(jdbc -> readPlace(jdbc, origin));
    }

    private Place readPlace(Session jdbc, Origin origin) {
        Dialect dialect = jdbc.dialect();
        jdbc.execute("select 1 from " + table + " where 1 = 0");
        String qualified = table.contains(".") ? table : dialect.qualify(jdbc, table);
        return new Place(
                origin,
                dialect,
                jdbc.url(),
                jdbc.urlHash(),
                serverOf(jdbc, dialect),
                jdbc.catalogName(),
                qualified.substring(0, qualified.length() - table.length()));
    }

    /** Finds the tables ahead of the first caller, who may hold the last connection of the pool. */
    public void prepare() {
        place();
    }

    /** On the same server, a connection of a new pool still reaches the former tables, which nobody reads. */
    private Place place() {
        return place.getUnless(known -> database.hasLeft(known.origin()));
    }

    /** Behind a data source of an unknown kind, only a new connection with another URL shows that the pool may have been replaced. */
    public void noticeSwitch(Session caller) {
        Place known = place();
        if (!known.origin().isKnown() && known.urlHash() != caller.urlHash()) {
            Connection physical = DriverTransactionStatus.unwrap(caller.connection());
            if (!ofTenants.contains(physical) && place.refresh().urlHash() != caller.urlHash()) {
                ofTenants.add(physical);
            }
        }
    }

    /** Returns the name under which any connection to the database finds one of the tables. */
    public String qualify(String name) {
        return place().schemaPrefix() + name;
    }

    /** Whether a caller's connection reaches the tables. Leaves its transaction intact, and usually sends nothing. */
    public boolean isReachedBy(Session caller) {
        noticeSwitch(caller);
        Connection physical = DriverTransactionStatus.unwrap(caller.connection());
        Place known = place.get();
        Check check = checks.get(physical);
        if (check == null
                || !check.place().equals(known)
                || (!check.isReached() && System.nanoTime() - check.at() > RECHECK_AFTER_NANOS)) {
            boolean isReached = reaches(caller, known);
            if (!isReached) {
                // The second look reports a missing table, and notices a restarted server
                known = place.refresh();
                isReached = reaches(caller, known);
            }
            check = new Check(known, isReached, System.nanoTime());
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
