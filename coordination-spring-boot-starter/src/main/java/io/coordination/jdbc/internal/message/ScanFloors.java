package io.coordination.jdbc.internal.message;

import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Sql;

/**
 * Lets index scans begin behind the rows that have been deleted. While any transaction has an old snapshot, such as a
 * backup, PostgreSQL cannot remove those rows, and each search for the first live row would visit all of them.
 *
 * <p>A <em>floor</em> is a position and a time below which no live row is, or will be. For a topic, they bound the
 * positions in the log and the commit times of the messages without a position. For a listener, they bound the
 * positions of its deliveries and the due times of its keys. A floor is a row in the table of cursors, so it is
 * rolled back with the other rows in a failover.
 */
record ScanFloors(String cursorTable) {

    /**
     * How far a floor stays behind the clock. That covers the due times that a poll backdates to order its keys, and
     * small corrections of the database's clock.
     */
    static final long MARGIN_MICROS = 100_000;

    /** Returns a further condition for a column of positions, given the id of its topic or listener. */
    Sql fromPosition(Dialect dialect, String column, Sql cursorId) {
        return from(dialect, column, "f.log_position", cursorId);
    }

    /**
     * Returns a further condition for a column of times. A clock that is set back writes rows below the floor, so the
     * condition has no effect until the clock has passed it by the margin.
     */
    Sql fromTime(Dialect dialect, String column, Sql cursorId) {
        return from(
                dialect,
                column,
                "case when f.seen_at + " + MARGIN_MICROS + " < " + dialect.now() + " then f.seen_at end",
                cursorId);
    }

    private Sql from(Dialect dialect, String column, String floor, Sql cursorId) {
        return dialect.scansDeadRows()
                ? new Sql(" and " + column + " >= coalesce((select " + floor + " from " + cursorTable
                                + " f where f.id = ")
                        .add(idOf(cursorId))
                        .add("), 0)")
                : new Sql("");
    }

    static Sql idOf(Sql cursorId) {
        return new Sql("'-' || left(cast(").add(cursorId).add(" as varchar), 31)");
    }
}
