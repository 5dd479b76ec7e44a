package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.TransactionAbortedException;
import io.coordination.causal.Inbox;
import io.coordination.causal.Inbox.Handling;
import io.coordination.causal.MessageId;
import io.coordination.causal.internal.HandlerInvocation;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.fence.HighWaterMarks;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.HighWaterMarkUpdate;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.jdbc.internal.transaction.ListenerConnections;
import io.coordination.jdbc.internal.transaction.ListenerTransaction;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Records in the application's database which messages each subscriber has handled. The last message number of each
 * sender is written in the transaction in which the handler runs, so the database contains either both changes or
 * neither, even if the process crashes.
 *
 * <p>A {@code @Transactional} handler joins that transaction. For an annotated listener, it has the isolation, timeout,
 * rollback rules and manager that the method declares. Work that a handler does outside the database, such as sending
 * an email, is not undone by a rollback and may be repeated.
 *
 * <p>The record belongs to a node id, and the next process with that node id continues from it. If an earlier process
 * is still handling a message, the later process waits for that transaction.
 *
 * <p>As a result, each node id handles each message once. Instances that share a database each handle the message, and
 * so does a replacement instance with a new node id.
 *
 * <p>A cleanup task deletes the rows of receivers and senders that have been gone for seven days; deletion can
 * take up to fourteen days. It stores the times of last use in additional rows of the table, under the receiver
 * {@code coordination-last-use}. The starter runs the cleanup for each bean of this class. Rows that only releases 0.1
 * and 0.2 have used are not deleted.
 *
 * <p>Thread-safe. A call blocks while the handler runs. Each message that is being handled occupies a connection.
 */
public final class JdbcInbox implements Inbox {

    /** Limits memory use if no cleanup drains the used rows. */
    private static final int MAXIMUM_USED_ROWS = 10_000;

    /** A row that this inbox has used, with the values of its key. */
    record UsedRow(List<String> key, ProcessId sender) {}

    private final InboxTable table;
    private final PlatformTransactionManager transactionManager;
    final String receiver;

    /** One table per data source. */
    final List<HighWaterMarks> highWaterMarks;

    private final ListenerConnections connections = new ListenerConnections();

    /** The cleanup removes the rows that it has processed. */
    final Set<UsedRow> usedRows = ConcurrentHashMap.newKeySet();

    /**
     * Creates an inbox that uses the default table, {@value InboxTable#DEFAULT_NAME}.
     *
     * @param transactionManager the transaction manager that handlers use
     * @param receiver the node id of this instance, which must stay the same across restarts
     */
    public JdbcInbox(DataSource dataSource, PlatformTransactionManager transactionManager, String receiver) {
        this(dataSource, transactionManager, receiver, new InboxTable(InboxTable.DEFAULT_NAME));
    }

    /** Creates an inbox that uses the given table. */
    public JdbcInbox(
            DataSource dataSource, PlatformTransactionManager transactionManager, String receiver, InboxTable table) {
        this(List.of(dataSource), transactionManager, receiver, table);
    }

    /**
     * Creates an inbox for several data sources. It uses the data source on which the transaction manager begins
     * transactions.
     */
    public JdbcInbox(
            Collection<DataSource> dataSources,
            PlatformTransactionManager transactionManager,
            String receiver,
            InboxTable table) {
        this.table = table;
        this.transactionManager = transactionManager;
        this.receiver = new ProcessId(receiver, 0).nodeId();
        HighWaterMarks.Layout layout = new HighWaterMarks.Layout(
                new TableSet(Feature.INBOX, table.name()),
                "",
                List.of("receiver", "subscriber", "sender"),
                "last_number",
                "<",
                "inbox",
                "Configure the inbox with the transaction manager of its data source; otherwise a"
                        + " message could be recorded as handled although the handler's changes are lost.");
        this.highWaterMarks = HighWaterMarks.forDataSources(dataSources, layout);
    }

    @Override
    public boolean handleOnce(String subscriber, MessageId message, Handling handling) throws Exception {
        List<String> key = List.of(receiver, subscriber, message.sender().toString());
        // A listener runs in the context of its message, which may select a tenant's schema
        boolean isListener = handling instanceof HandlerInvocation;
        if (isListener) {
            highWaterMarks.forEach(HighWaterMarks::locate);
        }
        try {
            boolean handled = ListenerTransaction.of(handling)
                    .execute(transactionManager, connections, propagation(), handling, (status, listener) -> {
                        // Raise the number first, so that another process with this node id waits here
                        HighWaterMarks marks = HighWaterMarks.forCurrentTransaction(highWaterMarks);
                        String errorPrefix =
                                "The message " + message + " cannot be handled exactly once by \"" + subscriber + "\"";
                        HighWaterMarkUpdate update = isListener
                                ? marks.raiseInSharedSchema(key, message.number(), errorPrefix)
                                : marks.raise(key, message.number(), errorPrefix);
                        if (update == null) {
                            return false;
                        }
                        if (status.isNewTransaction()) {
                            marks.confirmWithCommit(update);
                        }
                        listener.run();
                        marks.requireStillStored(update);
                        return true;
                    });
            if (usedRows.size() < MAXIMUM_USED_ROWS) {
                usedRows.add(new UsedRow(key, message.sender()));
            }
            return handled;
        } catch (TransactionAbortedException aborted) {
            throw new IllegalStateException(
                    "The message " + message + " counts as not handled by \"" + subscriber + "\". "
                            + aborted.getMessage(),
                    aborted);
        }
    }

    /**
     * {@return whether the table is in the given data source}
     *
     * @hidden
     */
    @Internal
    public boolean isStoredIn(DataSource dataSource) {
        return highWaterMarks.stream().anyMatch(marks -> marks.isStoredIn(dataSource));
    }

    @Override
    public void forget(ProcessId sender) {
        String find = "select id from " + table.name() + " where receiver = ? and sender = ? order by id";
        // Delete by id: on MariaDB and MySQL, a delete that scans the table would wait for the rows of all running
        // handlers
        String delete = "delete from " + table.name() + " where id = ?";
        runInTransaction(jdbc -> {
            List<String> ids = jdbc.queryForList(find, String.class, receiver, sender.toString());
            ids.forEach(id -> jdbc.update(delete, id));
            return ids;
        });
    }

    @Override
    public Set<ProcessId> senders() {
        String sql = "select distinct sender from " + table.name() + " where receiver = ?";
        List<String> senders = runInTransaction(jdbc -> jdbc.queryForList(sql, String.class, receiver));
        return senders.stream().map(ProcessId::parse).collect(Collectors.toSet());
    }

    private <T> T runInTransaction(Function<Session, T> statement) {
        TransactionTemplate template =
                new TransactionTemplate(transactionManager, new DefaultTransactionDefinition(propagation()));
        return Objects.requireNonNull(template.execute(
                status -> HighWaterMarks.forCurrentTransaction(highWaterMarks).run(statement)));
    }

    /**
     * Joins the caller's transaction if it is open, and otherwise starts a new one. After a commit, Spring would still
     * join the completed transaction, and the writes could be lost.
     */
    private int propagation() {
        return highWaterMarks.stream().anyMatch(HighWaterMarks::isInTransaction)
                ? TransactionDefinition.PROPAGATION_REQUIRED
                : TransactionDefinition.PROPAGATION_REQUIRES_NEW;
    }
}
