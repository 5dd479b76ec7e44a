package io.coordination.jdbc.internal.message;

import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Sql;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Raises the {@link ScanFloors} as messages are handled. Thread-safe. */
final class FloorKeeper {

    /** Floors are raised after this many messages, because each update leaves a dead row too. */
    private static final long STEP = 256;

    private static final long VERIFICATION_INTERVAL_NANOS =
            Duration.ofMinutes(1).toNanos();

    /** All transactions that have read the clock before this time are older than this transaction. */
    private record Horizon(long time, long transaction, long progress) {}

    private final DurableTables tables;
    private final LongSupplier nanos;
    private final ReentrantLock lock = new ReentrantLock();

    // Guarded by the lock
    private @Nullable Horizon horizon;
    private long raisedAtProgress;
    private long verifiedAt;

    FloorKeeper(DurableTables tables, LongSupplier nanos) {
        this.tables = tables;
        this.nanos = nanos;
        this.verifiedAt = nanos.getAsLong();
    }

    /**
     * Raises the floors if enough has happened. Called with each heartbeat, and usually sends nothing.
     *
     * @param progress the sum of the positions of all topics and listeners
     */
    void maintain(Dialect dialect, long progress) {
        if (!dialect.scansDeadRows() || !lock.tryLock()) {
            return;
        }
        try {
            if (nanos.getAsLong() - verifiedAt >= VERIFICATION_INTERVAL_NANOS) {
                verifiedAt = nanos.getAsLong();
                removeWrongFloors();
            }
            if (horizon == null && Math.abs(progress - raisedAtProgress) >= STEP) {
                horizon = tables.runWithoutTransaction(statements -> statements.query(
                                new Sql(MessageDialect.Postgres.WRITE_HORIZON),
                                (row, index) -> new Horizon(row.getLong(1), row.getLong(2), progress)))
                        .get(0);
            }
            Horizon awaited = horizon;
            if (awaited != null
                    && tables.runWithoutTransaction(statements -> statements.count(raiseSql(dialect, awaited)))
                                    .get()
                            > 0) {
                raisedAtProgress = awaited.progress();
                horizon = null;
            }
        } finally {
            lock.unlock();
        }
    }

    /** One statement, so that the cursors and the first live rows come from one snapshot. */
    private Sql raiseSql(Dialect dialect, Horizon passed) {
        Sql id = new Sql("c.id");
        Sql floors = new Sql("select ")
                .add(ScanFloors.idOf(id))
                .add(
                        ", " + dialect.textParameter()
                                + ", 'FLOOR', c.topic, c.listener, '', least(c.log_position + 1, ",
                        floorScope())
                .add(min(
                        tables.log,
                        "log_position",
                        "topic_id = c.id and log_position > 0",
                        tables.floors.fromPosition(dialect, "log_position", id)))
                .add(", ")
                .add(min(
                        tables.delivery,
                        "log_position",
                        "listener_id = c.id",
                        tables.floors.fromPosition(dialect, "log_position", id)))
                .add("), least(?, ", passed.time() - ScanFloors.MARGIN_MICROS)
                .add(min(
                        tables.log,
                        "committed_at",
                        "topic_id = c.id and log_position = 0",
                        tables.floors.fromTime(dialect, "committed_at", id)))
                .add(", ")
                .add(min(tables.key, "due_at", "listener_id = c.id", tables.floors.fromTime(dialect, "due_at", id)))
                .add(
                        ") from " + tables.cursor + " c where c.scope_id = ? and c.kind in ('HEAD', 'ONCE') and ",
                        tables.scope)
                .add(MessageDialect.Postgres.hasPassedWriteHorizon(passed.transaction()))
                .add(" order by c.id");
        return new Sql(tables.insertCursor).add(floors).add(MessageDialect.Postgres.REPLACE_CURSOR);
    }

    private static Sql min(String table, String column, String condition, Sql floor) {
        return new Sql("(select min(" + column + ") from " + table + " where " + condition)
                .add(floor)
                .add(")");
    }

    /**
     * A clock that is set back, or an operator, may have put a row below its floor. A retired listener leaves one
     * behind.
     */
    private void removeWrongFloors() {
        tables.runWithoutTransaction(statements -> statements.count(new Sql(
                        "delete from " + tables.cursor + " f where f.scope_id = ? and not exists (select 1 from "
                                + tables.cursor + " c where c.scope_id = ? and f.id = ",
                        floorScope(),
                        tables.scope)
                .add(ScanFloors.idOf(new Sql("c.id")))
                .add(" and f.log_position <= c.log_position + 1 and f.seen_at <= coalesce(least(")
                .add(min(tables.log, "committed_at", "topic_id = c.id and log_position = 0", new Sql("")))
                .add(", ")
                .add(min(tables.key, "due_at", "listener_id = c.id", new Sql("")))
                .add("), f.seen_at))")));
    }

    /** Floors have their own scope, because they are not among the kinds of cursors. */
    private String floorScope() {
        return tables.id("", "floors");
    }
}
