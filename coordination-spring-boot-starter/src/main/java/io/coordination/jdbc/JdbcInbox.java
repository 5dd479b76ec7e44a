package io.coordination.jdbc;

import io.coordination.ProcessId;
import io.coordination.causal.Inbox;
import io.coordination.causal.Inbox.Handling;
import io.coordination.causal.MessageId;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Remembers which messages each subscriber has handled, in the database of the application. The last number of each sender is
 * written in the transaction in which the handler runs: however the process ends, the database has both or neither.
 *
 * <p>A handler that is {@code @Transactional} takes part in that transaction, unless it asks for a new one. Work that a handler does
 * elsewhere, such as sending a mail, is not undone by a rollback, and may be repeated.
 *
 * <p>The record belongs to a node id: the next process of the node continues with it. While an earlier one still
 * handles a message, the later one waits for that transaction.
 *
 * <p>So each node id handles each message once. Several instances on one database each handle it, and so does a replacement under a new node id.
 *
 * <p>{@link InboxCleanup} deletes the rows of receivers and senders that have been gone for seven days; that can take up to fourteen. It keeps the times in further rows
 * of the table, with the receiver {@code coordination-last-use}. The starter runs it for each bean of this class. Rows that only releases 0.1 and 0.2 have used stay.
 *
 * <p>Threads: any. Blocking: as long as the handler runs. Each message that is being handled has a connection.
 */
public final class JdbcInbox implements Inbox {

    /** Bounds the memory if no cleanup takes the used rows. */
    private static final int MAXIMUM_USED_ROWS = 10_000;

    /** A row that this inbox has used, with the texts of its key. */
    record UsedRow(List<String> key, ProcessId sender) {}

    private final InboxTable table;
    private final PlatformTransactionManager transactions;
    private final String receiver;

    /** One for each data source. */
    private final List<HighWaterMarks> numbers;

    private final Set<UsedRow> usedRows = ConcurrentHashMap.newKeySet();

    /**
     * An inbox with its table under the default name, {@value InboxTable#DEFAULT_NAME}.
     *
     * @param transactions the manager of the transactions that handlers use
     * @param receiver node id of this instance; the same after a restart
     */
    public JdbcInbox(DataSource dataSource, PlatformTransactionManager transactions, String receiver) {
        this(dataSource, transactions, receiver, new InboxTable(InboxTable.DEFAULT_NAME));
    }

    /** An inbox with its own table. */
    public JdbcInbox(
            DataSource dataSource, PlatformTransactionManager transactions, String receiver, InboxTable table) {
        this(List.of(dataSource), transactions, receiver, table);
    }

    /** An inbox in that of several data sources on which the manager begins transactions. */
    public JdbcInbox(
            Collection<DataSource> dataSources,
            PlatformTransactionManager transactions,
            String receiver,
            InboxTable table) {
        this.table = table;
        this.transactions = transactions;
        this.receiver = new ProcessId(receiver, 0).nodeId();
        HighWaterMarks.Layout layout = new HighWaterMarks.Layout(
                new FeatureTables(table.name(), InboxTable.DEFAULT_NAME),
                "",
                List.of("receiver", "subscriber", "sender"),
                "last_number",
                "<",
                "inbox",
                "Give the inbox the transaction manager of its data source; otherwise a message could be taken for handled"
                        + " although what was made of it is lost.");
        this.numbers = HighWaterMarks.in(dataSources, layout);
    }

    @Override
    public boolean handleOnce(String subscriber, MessageId message, Handling handling) throws Exception {
        List<String> key = List.of(receiver, subscriber, message.sender().toString());
        try {
            Boolean handled = transaction().execute(status -> {
                HighWaterMarks here = HighWaterMarks.ofTransaction(numbers);
                // Before the handler, so that another process of this node waits here until this transaction has ended
                boolean isNew = here.raise(
                        key,
                        message.number(),
                        "The message " + message + " cannot be taken once by \"" + subscriber + "\"");
                if (isNew) {
                    HandlingFailedException.run(handling);
                    ensureKept(here, key, message, subscriber);
                }
                return isNew;
            });
            if (usedRows.size() < MAXIMUM_USED_ROWS) {
                usedRows.add(new UsedRow(key, message.sender()));
            }
            return Objects.requireNonNull(handled);
        } catch (HandlingFailedException e) {
            throw e.failure;
        }
    }

    @Override
    public void forget(ProcessId sender) {
        String find = "select id from " + table.name() + " where receiver = ? and sender = ? order by id";
        // By id: a delete that scans the table would wait for the rows of all running handlers in MariaDB and MySQL
        String delete = "delete from " + table.name() + " where id = ?";
        transaction()
                .executeWithoutResult(status -> inTransaction(jdbc -> {
                    List<String> ids = jdbc.queryForList(find, String.class, receiver, sender.toString());
                    ids.forEach(id -> jdbc.update(delete, id));
                    return ids;
                }));
    }

    @Override
    public Set<ProcessId> senders() {
        String sql = "select distinct sender from " + table.name() + " where receiver = ?";
        List<String> senders =
                transaction().execute(status -> inTransaction(jdbc -> jdbc.queryForList(sql, String.class, receiver)));
        return Objects.requireNonNull(senders).stream().map(ProcessId::parse).collect(Collectors.toSet());
    }

    String receiver() {
        return receiver;
    }

    List<HighWaterMarks> numbers() {
        return numbers;
    }

    /** The cleanup removes the rows that it has seen. */
    Set<UsedRow> usedRows() {
        return usedRows;
    }

    private <T> T inTransaction(Function<JdbcTemplate, T> statement) {
        return HighWaterMarks.ofTransaction(numbers).run(statement);
    }

    /** That of the caller, or a new one: after a commit Spring would still join the ended transaction, and could lose what is written then. */
    private TransactionTemplate transaction() {
        TransactionTemplate transaction = new TransactionTemplate(transactions);
        if (numbers.stream().noneMatch(HighWaterMarks::isInTransaction)) {
            transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        }
        return transaction;
    }

    /** The database may have rolled back the transaction after an error that the handler has caught. */
    private static void ensureKept(HighWaterMarks numbers, List<String> key, MessageId message, String subscriber) {
        DataAccessException refusal = null;
        try {
            if (numbers.isKept(key, message.number())) {
                return;
            }
        } catch (DataAccessException e) {
            refusal = e;
        }
        throw new IllegalStateException(
                "The message " + message + " counts as not handled by \"" + subscriber
                        + "\": the database has rolled back its transaction after an error that the handler has caught. Let the"
                        + " handler throw such errors, or let it prevent them.",
                refusal);
    }
}
