package io.coordination.process;

import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/** The database that all instances write to, with queries for the writes that it has accepted. */
final class Journal implements AutoCloseable {

    private record Entry(long id, long token, String writer) {}

    private final String url;
    private final AutoCloseable server;
    private final HikariDataSource pool = new HikariDataSource();
    private final JdbcTemplate jdbc;
    private final Map<String, Entry> lastEntryBySeat = new HashMap<>();

    /**
     * Creates the tables.
     *
     * @param server a handle that stops the database when it is closed
     */
    Journal(String url, AutoCloseable server) {
        this.url = url;
        this.server = server;
        pool.setJdbcUrl(url);
        pool.setMinimumIdle(0);
        jdbc = new JdbcTemplate(pool);
        String id = url.startsWith("jdbc:mariadb:") ? "auto_increment" : "generated always as identity";
        jdbc.execute("create table entry (id bigint " + id
                + " primary key, seat varchar(20) not null, token bigint not null, writer varchar(20) not null)");
        jdbc.execute("create index entry_seat on entry (seat, id)");
        jdbc.execute("create table handled (node varchar(20) not null, word varchar(40) not null)");
        jdbc.execute("create table step (id bigint " + id + " primary key, kind varchar(20) not null,"
                + " work_key varchar(40) not null, work_number bigint not null, product varchar(20) not null)");
        jdbc.execute("create index step_work on step (kind, work_key, work_number)");
        jdbc.execute("create table balance (amount bigint not null)");
        jdbc.update("insert into balance values (0)");
    }

    String url() {
        return url;
    }

    /** Returns a template with pooled connections. Tests poll, and each new connection costs PostgreSQL a process. */
    JdbcTemplate jdbc() {
        return jdbc;
    }

    /** Discards the pooled connections, which a restart of the database has broken. */
    void reconnect() {
        pool.getHikariPoolMXBean().softEvictConnections();
    }

    /** Returns the messages that an instance has handled with its inbox. */
    List<String> handledMessages(String node) {
        return jdbc.queryForList("select word from handled where node = ?", String.class, node);
    }

    /** Returns the highest token with which a seat was written, or 0 if it was never written. */
    long lastToken(String seat) {
        return jdbc.queryForObject("select coalesce(max(token), 0) from entry where seat = ?", Long.class, seat);
    }

    /**
     * Checks the entries committed since the last check: tokens must follow commit order, and each must be used by the
     * process that it was granted to.
     *
     * @param confirmedCommits the number of commits that were confirmed to each process
     */
    void check(History history, Map<String, Long> confirmedCommits) {
        List<String> seats = new ArrayList<>(List.of(LeaderWorkload.GROUP));
        for (int number = 0; number < Load.SEATS; number++) {
            seats.add(String.valueOf(number));
        }
        for (String seat : seats) {
            Entry previous = lastEntryBySeat.getOrDefault(seat, new Entry(0, 0, "nobody"));
            List<Entry> entries = jdbc.query(
                    "select id, token, writer from entry where seat = ? and id > ? order by id",
                    (row, i) -> new Entry(row.getLong(1), row.getLong(2), row.getString(3)),
                    seat,
                    previous.id());
            for (Entry entry : entries) {
                if (entry.token() < previous.token()) {
                    history.addViolation(
                            "Seat " + seat + ": accepted out of token order: " + entry + " after " + previous);
                }
                ReportedLease lease = awaitLease(history, seat, entry.token());
                if (lease == null || !lease.run.toString().equals(entry.writer())) {
                    history.addViolation(
                            "Seat " + seat + ": " + entry + " was written with a token that belongs to " + lease);
                    return;
                }
                previous = entry;
            }
            lastEntryBySeat.put(seat, previous);
        }
        Map<String, Long> stored = new HashMap<>();
        jdbc.query("select writer, count(*) from entry group by writer", row -> {
            stored.put(row.getString(1), row.getLong(2));
        });
        confirmedCommits.forEach((writer, count) -> {
            if (stored.getOrDefault(writer, 0L) < count) {
                history.addViolation(writer + " had " + count + " commits confirmed, but the database contains "
                        + stored.get(writer) + ".");
            }
        });
    }

    /** Waits for the report of a grant. The grant precedes the write, but its report may still be in flight. */
    private static @Nullable ReportedLease awaitLease(History history, String seat, long token) {
        try {
            Awaitility.await()
                    .pollDelay(Duration.ZERO)
                    .atMost(Duration.ofSeconds(10))
                    .until(() -> history.lease(seat, token) != null);
        } catch (ConditionTimeoutException notReported) {
            return null;
        }
        return history.lease(seat, token);
    }

    @Override
    public void close() {
        pool.close();
        try {
            server.close();
        } catch (Exception e) {
            throw new IllegalStateException("Failed to stop the database.", e);
        }
    }
}
