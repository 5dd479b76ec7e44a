package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.discovery.NodeIdReservations;
import io.coordination.discovery.NodeIdReservations.Reservation;
import io.coordination.discovery.RegistrationReader;
import io.coordination.discovery.RegistrationReader.StoredRegistration;
import io.coordination.discovery.Registry;
import io.coordination.discovery.Registry.Entry;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.jdbc.internal.schema.TableSet;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.dao.support.DataAccessUtils;

/**
 * Registers processes in the lock table, so that applications need no schema migration. Registration rows have no
 * owner, and their ids never collide with the id of a lock. The same applies to the rows of reserved node ids. Rows of
 * killed processes are deleted together with the rows of old locks.
 *
 * @hidden
 */
@Internal
public final class JdbcRegistry implements Registry, NodeIdReservations {
    private static final int SCOPE_DIGITS = 24;

    private final Database database;
    private final String table;
    private final RegistrationReader reader;

    /**
     * The row ids of this cluster start with this prefix followed by the digit 5, so that a range query from 0 to 9
     * finds them in every collation.
     */
    private final String idPrefix;

    /**
     * Creates a registry. Processes discover each other if their tables name the same application and their clusters
     * are the same.
     */
    public JdbcRegistry(DataSource dataSource, LockTable table, String cluster, Duration timeout) {
        this.database = new TableSet(Feature.LOCK, table.name()).in(dataSource, timeout);
        this.table = table.name();
        this.reader = new RegistrationReader("the table " + table.name());
        this.idPrefix =
                "i" + TableFormat.digest(List.of(table.application(), cluster)).substring(0, SCOPE_DIGITS);
    }

    @Override
    public void put(String id, ProcessId process, String details, Duration lifetime) {
        long micros = Sql.toMicros(lifetime);
        database.run(jdbc -> {
            String now = jdbc.dialect().now();
            int renewed = jdbc.update(
                    "update " + table + " set token_base = case when lease_until > " + now + " then token_base else "
                            + now + " end, lease_until = " + now + " + ? where id = ?",
                    micros,
                    rowId(id));
            if (renewed == 0) {
                insert(jdbc, rowId(id), "coordination-instance", details, process.toString(), micros);
            }
        });
    }

    private void insert(Session jdbc, String id, String kind, String text, String writer, long micros) {
        String now = jdbc.dialect().now();
        jdbc.update(
                "insert into " + table
                        + " (id, lock_name, lock_key, owner, ticket, thread, token_base, lease_until, next_owner, next_ticket, others_wait)"
                        + " values (?, ?, ?, '', 0, '', " + now + ", " + now + " + ?, ?, 0, 0)"
                        + jdbc.dialect().ignoreDuplicateClause(),
                id,
                kind,
                text,
                micros,
                writer);
    }

    @Override
    public void remove(String id) {
        database.run(jdbc -> jdbc.update("delete from " + table + " where id = ?", rowId(id)));
    }

    @Override
    public List<Entry> list() {
        // A migration may have widened the columns
        int truncateAt = RegistrationReader.MAXIMUM_LENGTH + 1;
        return reader.read(database.call(jdbc -> jdbc.query(
                "select left(id, 64), left(next_owner, " + truncateAt + "), left(lock_key, " + truncateAt
                        + "), token_base, lease_until from " + table
                        + " where id between ? and ? and lease_until > "
                        + jdbc.dialect().now()
                        + " order by lease_until" + jdbc.dialect().limit(RegistrationReader.MAXIMUM_COUNT),
                (row, number) -> new StoredRegistration(
                        row.getString(1), row.getString(2), row.getString(3), row.getString(4), row.getString(5)),
                idPrefix + 0,
                idPrefix + 9)));
    }

    @Override
    public Reservation reserve(String nodeId, String claimant, Duration lifetime) {
        String id = reservationRowId(nodeId);
        long micros = Sql.toMicros(lifetime);
        // If two instances insert the row concurrently, the second one reads the reservation of the first
        return database.call(jdbc -> {
            String now = jdbc.dialect().now();
            jdbc.update(
                    "update " + table + " set next_owner = ?, lease_until = " + now
                            + " + ? where id = ? and (next_owner = ? or lease_until <= " + now + ")",
                    claimant,
                    micros,
                    id,
                    claimant);
            List<Reservation> found = findReservation(jdbc, id);
            if (found.isEmpty()) {
                insert(jdbc, id, "coordination-node-id", nodeId, claimant, micros);
                found = findReservation(jdbc, id);
            }
            return DataAccessUtils.requiredSingleResult(found);
        });
    }

    private List<Reservation> findReservation(Session jdbc, String id) {
        return jdbc.query(
                "select left(next_owner, 64), lease_until from " + table + " where id = ?",
                (row, number) -> new Reservation(String.valueOf(row.getString(1)), row.getLong(2)),
                id);
    }

    @Override
    public void release(String nodeId, String claimant) {
        database.run(jdbc -> jdbc.update(
                "delete from " + table + " where id = ? and next_owner = ?", reservationRowId(nodeId), claimant));
    }

    private String reservationRowId(String nodeId) {
        return "n" + TableFormat.digest(List.of(idPrefix, nodeId)).substring(0, 2 * SCOPE_DIGITS);
    }

    private String rowId(String id) {
        return idPrefix + 5 + id;
    }
}
