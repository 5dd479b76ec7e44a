package io.coordination.jdbc.internal.message;

import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.fence.HighWaterMarks;
import io.coordination.jdbc.internal.schema.TableFormat;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tracks when each inbox row was last used. Each timestamp is stored as an extra row in the same table, so applications
 * need no migration:
 *
 * <ul>
 *   <li>{@code id}: identifies the cluster and the inbox row, and starts with a letter that never occurs in a digest;
 *   <li>{@code receiver}: {@value #RECEIVER}, so that no library version mistakes the row for an inbox row;
 *   <li>{@code subscriber}: the id of the inbox row;
 *   <li>{@code sender}: the sender kind, a slash, and the inbox row's number at the time of use;
 *   <li>{@code last_number}: the database time.
 * </ul>
 *
 * <p>Each write changes one row by id and is committed separately.
 */
public final class LastUseRows {

    private static final String RECEIVER = "coordination-last-use";
    private static final int SCOPE_DIGITS = 23;
    private static final int ROW_DIGITS = 39;
    private static final int PAGE_SIZE = 200;

    /** The kinds of senders. The constant names are persisted. */
    public enum Kind {
        /** A process that keeps its messages in memory. They are lost when it exits. */
        PROCESS,

        /** Any other sender, such as the outbox or a durable topic. */
        STORE
    }

    /** An inbox row, with its strings exactly as stored. */
    public record InboxRow(String id, String receiver, String sender, long number) {}

    /**
     * The last use of an inbox row.
     *
     * @param number the inbox row's number at the time of use
     * @param row the current inbox row, or null if it was deleted
     */
    public record LastUse(
            String id,
            long time,
            Kind kind,
            long number,
            @Nullable InboxRow row) {}

    private final HighWaterMarks inbox;
    private final String table;

    /**
     * The ids of this cluster start with this prefix followed by a 5, which sorts between 0 and 9 in every collation.
     */
    private final String scope;

    private volatile @Nullable TableFormat format;

    public LastUseRows(HighWaterMarks inbox, String application, String cluster) {
        this.inbox = inbox;
        this.table = inbox.table();
        this.scope = "u" + TableFormat.digest(List.of(application, cluster)).substring(0, SCOPE_DIGITS);
    }

    /**
     * Returns the format of the table, or null if the table is missing or the database clock cannot be read. In that
     * case, the other methods must not be called.
     */
    public @Nullable TableFormat format() {
        if (format == null && inbox.hasTable()) {
            format = inbox.runOutsideTransaction(inbox::format);
        }
        return format;
    }

    /** Records the current time as the last use of an inbox row. Returns false if the row does not exist. */
    public boolean record(String rowId, Kind kind) {
        String id = scope + 5 + rowId.substring(0, ROW_DIGITS);
        return inbox.runOutsideTransaction(jdbc -> {
            List<Long> numbers = jdbc.query(
                    "select last_number from " + table + " where id = ?", (row, index) -> row.getLong(1), rowId);
            if (numbers.isEmpty()) {
                return false;
            }
            String now = jdbc.dialect().now();
            String state = kind + "/" + numbers.get(0);
            // Always increase the timestamp, because some drivers do not count unchanged rows
            String update = "update " + table + " set sender = ?, last_number = greatest(last_number + 1, " + now
                    + ") where id = ?";
            String insert = "insert into " + table + " (id, receiver, subscriber, sender, last_number)"
                    + " values (?, ?, ?, ?, " + now + ")";
            return jdbc.update(update, state, id) == 1 || jdbc.update(insert, id, RECEIVER, rowId, state) == 1;
        });
    }

    public void forEachWithReceiver(String receiver, Consumer<LastUse> action) {
        forEach(dialect -> new Sql("r.receiver = ?", receiver), action);
    }

    public void forEachOlderThan(Duration age, Consumer<LastUse> action) {
        forEach(dialect -> new Sql("u.last_number < " + dialect.now() + " - ?", Sql.toMicros(age)), action);
    }

    /** Passes each matching last-use record to the action. Reads in pages, without locking rows. */
    private void forEach(Function<Dialect, Sql> condition, Consumer<LastUse> action) {
        Dialect dialect = inbox.runOutsideTransaction(Session::dialect);
        for (String after = scope + 0; ; ) {
            Sql select = new Sql(
                            "select u.id, u.last_number, u.sender, r.id, r.receiver, r.sender, r.last_number from "
                                    + table + " u left join " + table
                                    + " r on r.id = u.subscriber where u.id > ? and u.id < ? and ",
                            after,
                            scope + 9)
                    .add(condition.apply(dialect))
                    .add(" order by u.id" + dialect.limit(PAGE_SIZE));
            List<LastUse> page = inbox.runOutsideTransaction(
                    jdbc -> jdbc.query(select.text(), (row, index) -> mapRow(row), select.values()));
            page.forEach(action);
            if (page.size() < PAGE_SIZE) {
                return;
            }
            after = page.get(PAGE_SIZE - 1).id();
        }
    }

    private static LastUse mapRow(ResultSet row) throws SQLException {
        String[] state = row.getString(3).split("/", 2);
        String rowId = row.getString(4);
        return new LastUse(
                row.getString(1),
                row.getLong(2),
                Kind.valueOf(state[0]),
                Long.parseLong(state[1]),
                rowId == null ? null : new InboxRow(rowId, row.getString(5), row.getString(6), row.getLong(7)));
    }

    /** Deletes a last-use record and its inbox row. The inbox row is kept if either has changed since it was read. */
    public void delete(LastUse lastUse) {
        InboxRow row = lastUse.row();
        if (delete(lastUse.id(), lastUse.time()) && row != null) {
            delete(row.id(), row.number());
        }
    }

    private boolean delete(String id, long number) {
        return inbox.runOutsideTransaction(
                jdbc -> jdbc.update("delete from " + table + " where id = ? and last_number = ?", id, number) == 1);
    }
}
