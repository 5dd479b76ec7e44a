package io.coordination.jdbc.internal.schema;

import io.coordination.jdbc.FenceTable;
import io.coordination.jdbc.InboxTable;
import io.coordination.jdbc.JobTable;
import io.coordination.jdbc.JournalTable;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.MailboxTable;
import io.coordination.jdbc.OutboxTable;
import io.coordination.jdbc.StateTable;
import java.util.List;

/** The features that have tables, each with the script that creates them. */
public enum Feature {
    LOCK(LockTable.SCRIPT, LockTable.DEFAULT_NAME, "jdbc.lock-table", ""),
    FENCE(FenceTable.SCRIPT, FenceTable.DEFAULT_NAME, "jdbc.fence-table", ""),
    INBOX(InboxTable.SCRIPT, InboxTable.DEFAULT_NAME, "jdbc.inbox-table", ""),
    STATE(StateTable.SCRIPT, StateTable.DEFAULT_NAME, "jdbc.state-table", ""),
    MAILBOX(MailboxTable.SCRIPT, MailboxTable.DEFAULT_NAME, "jdbc.mailbox-table", ""),
    OUTBOX(OutboxTable.SCRIPT, OutboxTable.DEFAULT_NAME, "jdbc.outbox-table", ""),
    TOPICS(
            "io/coordination/jdbc/durable.sql",
            OutboxTable.DEFAULT_NAME,
            "jdbc.outbox-table",
            "_log",
            "_cursor",
            "_delivery",
            "_key",
            "_dead_letter"),
    TIMER("io/coordination/jdbc/timer.sql", OutboxTable.DEFAULT_NAME, "jdbc.outbox-table", "_timer"),
    OPERATION(
            JournalTable.SCRIPT, JournalTable.DEFAULT_NAME, "operations.durable.table", "", "_end", "_lock", "_owner"),
    JOB(JobTable.SCRIPT, JobTable.DEFAULT_NAME, "jdbc.job-table", "");

    final String script;

    /** The name in the script, with which the names of all the feature's tables begin. */
    public final String defaultName;

    final String property;
    final List<String> suffixes;

    Feature(String script, String defaultName, String property, String... suffixes) {
        this.script = script;
        this.defaultName = defaultName;
        this.property = "coordination." + property;
        this.suffixes = List.of(suffixes);
    }

    /** Whether the feature needs more than standard SQL. */
    boolean needsDialect() {
        return this == LOCK || this == TOPICS || this == OPERATION;
    }
}
