package io.coordination.jdbc.internal.schema;

import io.coordination.jdbc.DedicatedConnections;
import io.coordination.jdbc.internal.connection.AutoCommitRunner;
import io.coordination.jdbc.internal.connection.RequestBatcher;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.DriverTransactionStatus;
import io.coordination.jdbc.internal.dialect.GenericDialect;
import io.coordination.runtime.Workers;
import java.sql.Connection;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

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

    /** Reads on a worker, because the calling thread may have chosen a tenant. */
    private final RequestBatcher<Boolean, Place> reads;

    /** By physical connection, which never changes its server, but may share its URL with other tenants. */
    private final Map<Connection, Check> checks = Collections.synchronizedMap(new WeakHashMap<>());

    private volatile @Nullable Place place;

    /** @param table one of the feature's tables, which share a schema */
    public TableLocation(AutoCommitRunner runner, String table) {
        this.table = table;
        this.reads = new RequestBatcher<>(Workers.onDemand("coordination-tables"), Integer.MAX_VALUE, batch -> {
            Place found = runner.run(this::readPlace);
            place = found;
            return request -> found;
        });
    }

    private Place readPlace(JdbcTemplate jdbc) {
        Dialect dialect = Dialect.of(jdbc);
        jdbc.execute("select 1 from " + table + " where 1 = 0");
        String qualified = table.contains(".") ? table : dialect.qualify(jdbc, table);
        return new Place(
                dialect,
                urlOf(jdbc),
                serverOf(jdbc, dialect),
                String.valueOf(jdbc.execute(Connection::getCatalog)),
                qualified.substring(0, qualified.length() - table.length()));
    }

    /** Finds the tables ahead of the first caller, who may hold the last connection of the pool. */
    public void prepare() {
        Place unused = place();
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
    public boolean isReachedBy(JdbcTemplate caller) {
        Connection physical = Objects.requireNonNull(caller.execute(DriverTransactionStatus::unwrap));
        Check check = checks.get(physical);
        if (check == null || (!check.isReached() && System.nanoTime() - check.at() > RECHECK_AFTER_NANOS)) {
            // The second look reports a missing table, and notices a restarted server or a replaced pool
            check = new Check(reaches(caller, place()) || reaches(caller, reads.send(true)), System.nanoTime());
            checks.put(physical, check);
        }
        return check.isReached();
    }

    private boolean reaches(JdbcTemplate caller, Place own) {
        return Dialect.of(caller).equals(own.dialect())
                && isSameServer(caller, own)
                && (own.dialect() instanceof GenericDialect
                        || own.dialect().reachesTable(caller, own.schemaPrefix() + table, own.catalog()));
    }

    /** One URL may lead to several servers of a cluster, and one server may have several URLs. */
    private static boolean isSameServer(JdbcTemplate caller, Place own) {
        return own.url().equals(urlOf(caller))
                || (own.server() != null && own.server().equals(serverOf(caller, own.dialect())));
    }

    private static String urlOf(JdbcTemplate jdbc) {
        return String.valueOf(jdbc.execute(DedicatedConnections::urlOf));
    }

    private static @Nullable String serverOf(JdbcTemplate jdbc, Dialect dialect) {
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
