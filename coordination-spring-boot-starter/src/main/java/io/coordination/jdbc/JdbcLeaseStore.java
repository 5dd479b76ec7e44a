package io.coordination.jdbc;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.lock.Ticket;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Keeps leases in a database: PostgreSQL, MariaDB, MySQL or H2. A lease is taken and released in one statement each, on a connection and in a transaction of
 * its own. Only the clock of the database counts, at the beginning of the statement. After a fail-over it must be about the same.
 *
 * <p>The row of a released lock stays for a day, and its next token is larger. Without a row, tokens begin at the clock; see {@link #sweep}.
 *
 * <p>Threads: any. Blocking: until there is a connection and the database has answered. Failure: statements are repeated after a deadlock and the like; other
 * exceptions of the database reach the caller.
 */
public final class JdbcLeaseStore implements BlockingLeaseStore {

    private static final int SWEPT_AT_A_TIME = 500;
    private static final int SEEN_AT_A_TIME = 1_000;

    private final OwnConnections database;
    private final LockTable table;
    private final @Nullable SharedWakeUps wakeUps;
    private final boolean wakesAll;
    private volatile @Nullable LeaseSql sql;

    /**
     * A store with its own table.
     *
     * @param patience how long a statement may take
     * @param wakeUps tells waiters of a release; null if they have to ask again and again
     */
    public JdbcLeaseStore(DataSource dataSource, LockTable table, Duration patience, @Nullable SharedWakeUps wakeUps) {
        this.database = new OwnConnections(dataSource, patience);
        this.table = table;
        this.wakeUps = wakeUps;
        this.wakesAll = wakeUps != null && wakeUps.reachesAll();
    }

    /**
     * Checks that the table is there.
     *
     * @throws IllegalStateException if it is not, or locks do not work on this database
     * @throws SQLException if the database does not answer
     */
    public void check() throws SQLException {
        try {
            Object unused = database.run(jdbc -> jdbc.queryForList(sql(jdbc).look(), ""));
        } catch (DataAccessException e) {
            // Also what the server says when the connection is made, such as that there is no such database
            RuntimeException explained = SqlErrors.explained(e, "", table.name(), LockTable.SCRIPT);
            if (explained == e && e.getCause() instanceof SQLException cause) {
                throw cause;
            }
            throw explained;
        }
    }

    @Override
    public AcquireAnswer acquire(LeaseRequest request) throws SQLException {
        LeaseRow row = run(jdbc -> sql(jdbc).take(jdbc, request));
        if (row.isGrantedTo(request)) {
            // Without wake-ups the holder does not hear of later waiters
            boolean othersMayWait = !wakesAll || !row.next().isEmpty() || row.othersWait();
            return new AcquireAnswer.Granted(row.tokenBase(), request.sentAt(), othersMayWait);
        }
        if (!wakesAll) {
            return new AcquireAnswer.Busy(
                    Duration.ZERO, row.busy().holder(), row.busy().elsewhere());
        }
        if (wakeUps != null && row.isHeldAndNextIs(request)) {
            wakeUps.wanted(request.resource(), row.process());
        }
        return row.busy();
    }

    @Override
    public AcquireAnswer.@Nullable Granted reacquire(Ticket released, LeaseRequest request) throws SQLException {
        long base = run(jdbc -> sql(jdbc).retake(jdbc, released, request));
        return base == 0 ? null : new AcquireAnswer.Granted(base, request.sentAt(), !wakesAll);
    }

    @Override
    public RenewAnswer renew(LeaseRequest request) throws SQLException {
        return run(jdbc -> {
            String id = sql(jdbc).id(request.resource());
            String ticket = request.ticket().toString();
            String renew = "update " + table.name() + " set lease_until = greatest(lease_until, "
                    + sql(jdbc).now() + " + ?) where id = ? and owner = ?";
            jdbc.update(renew, LeaseSql.micros(request.lease()), id, ticket);
            // Some drivers do not count a row that the update leaves as it is
            String look = "select next_ticket + others_wait from " + table.name() + " where id = ? and owner = ?";
            List<Long> waiting = jdbc.queryForList(look, Long.class, id, ticket);
            return waiting.isEmpty()
                    ? new RenewAnswer.NotHeld()
                    : new RenewAnswer.Renewed(request.sentAt(), !wakesAll || waiting.get(0) != 0);
        });
    }

    @Override
    public void release(Resource resource, Ticket ticket) throws SQLException {
        boolean othersWait = run(jdbc -> {
            Object[] held = {sql(jdbc).id(resource), ticket.toString()};
            String release = "update " + table.name() + " set owner = '', others_wait = 0, lease_until = "
                    + sql(jdbc).now() + " where id = ? and owner = ?";
            if (jdbc.update(release + " and next_ticket = 0 and others_wait = 0", held) > 0) {
                return false;
            }
            if (jdbc.update(release, held) > 0) {
                return true;
            }
            jdbc.update(
                    "update " + table.name() + " set next_owner = '', next_ticket = 0 where id = ? and next_owner = ?",
                    held);
            return false;
        });
        if (othersWait && wakeUps != null) {
            wakeUps.free(resource);
        }
    }

    /**
     * {@return those of these locks that are free} One statement for each thousand.
     *
     * @throws SQLException if the database does not answer
     */
    public List<Resource> free(List<Resource> awaited) throws SQLException {
        List<Resource> free = new ArrayList<>();
        for (int from = 0; from < awaited.size(); from += SEEN_AT_A_TIME) {
            List<Resource> some = awaited.subList(from, Math.min(awaited.size(), from + SEEN_AT_A_TIME));
            free.addAll(run(jdbc -> free(jdbc, some)));
        }
        return free;
    }

    private List<Resource> free(JdbcTemplate jdbc, List<Resource> awaited) {
        List<String> ids = awaited.stream().map(sql(jdbc)::id).toList();
        // Filled up to a power of two, so that there are few different statements to prepare
        int parameters = Integer.highestOneBit(ids.size() * 2 - 1);
        Object[] values = Arrays.copyOf(ids.toArray(), parameters);
        Arrays.fill(values, ids.size(), parameters, ids.get(0));
        String look = "select id from " + table.name() + " where lease_until > "
                + sql(jdbc).now() + " and id in (?" + ", ?".repeat(parameters - 1) + ")";
        Set<String> held = Set.copyOf(jdbc.queryForList(look, String.class, values));
        return IntStream.range(0, ids.size())
                .filter(i -> !held.contains(ids.get(i)))
                .mapToObj(awaited::get)
                .toList();
    }

    /**
     * Removes the rows of locks that were not held for some time. The next token of such a lock is the present time. That is larger than all before, unless the
     * clock of the database is set back by more than {@code age}.
     *
     * @param age since they were last held
     * @return the number of rows
     * @throws SQLException if the database does not answer
     */
    public int sweep(Duration age) throws SQLException {
        long micros = LeaseSql.micros(age);
        int swept = 0;
        List<String> ids;
        do {
            // Without locking the rows, so that no caller has to wait for them
            ids = run(jdbc -> jdbc.queryForList(
                    "select id from " + table.name() + " where " + isOld(jdbc) + " limit " + SWEPT_AT_A_TIME,
                    String.class,
                    micros,
                    micros));
            for (String id : ids) {
                String delete = "delete from " + table.name() + " where id = ? and ";
                swept += run(jdbc -> jdbc.update(delete + isOld(jdbc), id, micros, micros));
            }
        } while (ids.size() == SWEPT_AT_A_TIME);
        return swept;
    }

    private String isOld(JdbcTemplate jdbc) {
        return "lease_until < %1$s - ? and token_base < %1$s - ?"
                .formatted(sql(jdbc).now());
    }

    private LeaseSql sql(JdbcTemplate jdbc) {
        LeaseSql known = sql;
        if (known == null) {
            known = LeaseSql.of(jdbc, table);
            sql = known;
        }
        return known;
    }

    private <T> T run(Function<JdbcTemplate, T> statements) throws SQLException {
        try {
            return database.run(statements);
        } catch (DataAccessException e) {
            if (e.getCause() instanceof SQLException cause) {
                throw cause;
            }
            throw e;
        }
    }
}
