package io.coordination.jdbc.internal.message;

import io.coordination.jdbc.internal.dialect.Sql;
import java.util.function.Consumer;

/**
 * The row among the cursors that says that the application uses timers. The heartbeat of durable topics reads it, so an
 * instance that only has listeners fires timers too. Its lock lets one instance fire at a time, which keeps the order.
 */
public final class TimerMark {

    /** Receives with each heartbeat whether the row exists. */
    public volatile Consumer<Boolean> listener = exists -> {};

    private final String cursorTable;

    /** Also the scope of the row, because it is not among the kinds of cursors. */
    private final String id;

    public TimerMark(String cursorTable, String id) {
        this.cursorTable = cursorTable;
        this.id = id;
    }

    public Sql selectSql() {
        return new Sql("select 1 from " + cursorTable + " m where m.id = ?", id);
    }

    public Sql valuesSql() {
        return new Sql("values (?, ?, 'TIMERS', '', '', '', 0, 0)", id, id);
    }
}
