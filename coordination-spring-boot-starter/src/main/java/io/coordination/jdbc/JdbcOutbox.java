package io.coordination.jdbc;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.channel.Body;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.time.HybridClock;
import io.coordination.time.TimeSource;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Keeps durable messages in the database of the application: PostgreSQL, MariaDB, MySQL or H2. A message is written in the transaction of its caller.
 *
 * <p>Threads: any. Blocking: one or two statements. Rows are found by their primary key, so that no transaction of the application waits for them.
 */
public final class JdbcOutbox implements Outbox {

    /** For the statements outside of the caller's transaction. */
    private static final Duration NETWORK_TIMEOUT = Duration.ofSeconds(15);

    private final CallersTransaction transaction;
    private final OwnConnections own;
    private final OutboxTable table;
    private final TimeSource clock = new SystemTimeSource();
    private final HybridClock order = new HybridClock();
    private volatile long size;

    /** An outbox in the data source on which the transactions begin that publish. */
    public JdbcOutbox(DataSource dataSource, OutboxTable table) {
        this.transaction = new CallersTransaction(dataSource);
        this.own = new OwnConnections(dataSource, NETWORK_TIMEOUT);
        this.table = table;
    }

    @Override
    public Row add(ProcessId owner, String topic, Body payload) {
        boolean isInside = transaction.isActive();
        if (!isInside && transaction.isAnyActive()) {
            throw refusal(topic, "the active transaction is not one of the outbox's data source");
        }
        if (isInside && TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            throw refusal(topic, "the active transaction is read-only");
        }
        Row row = new Row(UUID.randomUUID().toString(), owner, null, topic, payload);
        String sql = "insert into " + table.name()
                + " (id, application, owner, written_at, topic, payload) values (?, ?, ?, ?, ?, ?)";
        long writtenAt = order.next(clock.now().micros());
        String text = Base64.getEncoder().encodeToString(payload.bytes());
        int unused = explained(() -> transaction.run(
                jdbc -> jdbc.update(sql, row.key(), table.application(), owner.toString(), writtenAt, topic, text)));
        return row;
    }

    @Override
    public Set<String> claim(List<Row> messages, ProcessId owner, List<MessageId> ids) {
        // The former owner may still run, and have numbered a message since it was read
        String claim = "update " + table.name() + " set owner = ?, sender = ?, message_number = ?"
                + " where id = ? and owner = ? and coalesce(message_number, 0) = ?";
        // An earlier attempt may have been committed although the connection broke
        String claimed =
                "select id from " + table.name() + " where owner = ? and sender = ? and message_number = ? and id = ?";
        List<Object[]> values = IntStream.range(0, messages.size())
                .mapToObj(i -> values(messages.get(i), owner, ids.get(i)))
                .toList();
        return explained(() -> own.runInTransaction(jdbc -> {
            int[] changed = jdbc.batchUpdate(claim, values);
            return IntStream.range(0, changed.length)
                    .filter(i -> changed[i] != 0
                            || !jdbc.queryForList(claimed, String.class, Arrays.copyOf(values.get(i), 4))
                                    .isEmpty())
                    .mapToObj(i -> messages.get(i).key())
                    .collect(Collectors.toSet());
        }));
    }

    private static Object[] values(Row message, ProcessId owner, MessageId id) {
        MessageId before = message.id();
        return new Object[] {
            owner.toString(),
            id.sender().toString(),
            id.number(),
            message.key(),
            message.owner().toString(),
            before == null ? 0L : before.number()
        };
    }

    @Override
    public void remove(Collection<String> keys) {
        String sql = "delete from " + table.name() + " where id = ?";
        List<Object[]> values = keys.stream().map(key -> new Object[] {key}).toList();
        int[] unused = explained(() -> own.runInTransaction(jdbc -> jdbc.batchUpdate(sql, values)));
    }

    @Override
    public Map<ProcessId, Long> owners() {
        String sql = "select owner, min(written_at), count(*) from " + table.name()
                + " where application = ? group by owner";
        List<Owner> owners = explained(() -> own.run(jdbc -> jdbc.query(
                sql,
                (row, number) -> new Owner(ProcessId.parse(row.getString(1)), row.getLong(2), row.getLong(3)),
                table.application())));
        size = owners.stream().mapToLong(Owner::messages).sum();
        return owners.stream().collect(Collectors.toMap(Owner::process, Owner::oldest));
    }

    private record Owner(ProcessId process, long oldest, long messages) {}

    @Override
    public Set<ProcessId> senders() {
        String sql = "select distinct sender from " + table.name() + " where sender is not null";
        return explained(() -> own.run(jdbc -> jdbc.queryForList(sql, String.class))).stream()
                .map(ProcessId::parse)
                .collect(Collectors.toSet());
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public List<Row> first(ProcessId owner, int most) {
        String sql = "select id, sender, message_number, topic, payload from " + table.name()
                + " where owner = ? and application = ?"
                + " order by case when sender is null then 1 else 0 end, sender, message_number, written_at";
        return explained(() -> own.run(jdbc -> {
            jdbc.setMaxRows(most);
            return jdbc.query(sql, (row, number) -> read(row, owner), owner.toString(), table.application());
        }));
    }

    private static Row read(ResultSet row, ProcessId owner) throws SQLException {
        String sender = row.getString(2);
        return new Row(
                row.getString(1),
                owner,
                sender == null ? null : new MessageId(ProcessId.parse(sender), row.getLong(3)),
                row.getString(4),
                Body.of(Base64.getDecoder().decode(row.getString(5))));
    }

    private static IllegalStateException refusal(String topic, String reason) {
        return new IllegalStateException("A message to the topic \"" + topic + "\" cannot be written into the outbox: "
                + reason + ". Publish it in a transaction that writes there, or in none.");
    }

    private <T> T explained(Supplier<@Nullable T> statements) {
        try {
            return Objects.requireNonNull(statements.get());
        } catch (DataAccessException e) {
            throw SqlErrors.explained(e, "The outbox cannot be used: ", table.name(), OutboxTable.SCRIPT);
        }
    }
}
