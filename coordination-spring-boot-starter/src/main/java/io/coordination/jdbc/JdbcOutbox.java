package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.channel.Body;
import io.coordination.jdbc.internal.connection.AutoCommitRunner;
import io.coordination.jdbc.internal.connection.CallersTransaction;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.schema.FeatureTables;
import io.coordination.jdbc.internal.schema.TableLocation;
import io.coordination.jdbc.internal.sql.Sql;
import io.coordination.jdbc.internal.topic.HeadersColumn;
import io.coordination.jdbc.internal.topic.OutboxKeys;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.time.HybridClock;
import io.coordination.time.TimeSource;
import io.coordination.work.internal.Headers;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Stores durable messages in the application's PostgreSQL, MariaDB, MySQL or H2 database. A message is written in the
 * caller's transaction.
 *
 * <p>Thread-safe. A call blocks for one or two statements. Rows are accessed by primary key, so that no application
 * transaction has to wait for them.
 */
public final class JdbcOutbox implements Outbox {

    /** The network timeout for statements outside the caller's transaction. */
    private static final Duration NETWORK_TIMEOUT = Duration.ofSeconds(15);

    public final CallersTransaction transaction;
    public final OutboxTable table;
    public final OutboxKeys keys;
    public final HeadersColumn headers;

    private final TableLocation location;
    private final AutoCommitRunner runner;
    private final TimeSource clock = new SystemTimeSource();
    private final HybridClock hybridClock = new HybridClock();
    private volatile long size;

    /**
     * Creates an outbox in the data source of the publishing transactions. It takes over the abandoned messages of
     * every cluster.
     */
    public JdbcOutbox(DataSource dataSource, OutboxTable table) {
        this(dataSource, table, "");
    }

    /**
     * Creates an outbox that takes over only the abandoned messages of the given cluster, and those without a cluster.
     */
    public JdbcOutbox(DataSource dataSource, OutboxTable table, String cluster) {
        this.transaction = new CallersTransaction(dataSource, FeatureTables.of(table));
        this.runner = new AutoCommitRunner(dataSource, NETWORK_TIMEOUT, FeatureTables.of(table));
        this.table = table;
        this.keys = new OutboxKeys(cluster);
        this.headers = new HeadersColumn(runner, List.of(table.name()));
        this.location = new TableLocation(runner, table.name());
    }

    @Override
    public Row add(ProcessId owner, String topic, Body payload) {
        return add(owner, topic, payload, Headers.NONE);
    }

    @Override
    public Row add(ProcessId owner, String topic, Body payload, Map<String, String> messageHeaders) {
        boolean unusedInTransaction = requireWritable(topic);
        Row row = new Row(keys.newUnloggedKey(), owner, null, topic, payload, messageHeaders);
        int unused = translateErrors(() -> {
            Sql insert = insertStatement(row, nextTimestamp());
            return transaction.run(jdbc -> {
                requireReached(jdbc, topic);
                return jdbc.update(insert.text(), insert.values());
            });
        });
        return row;
    }

    /** Throws an exception unless the caller's connection reaches the table that the instances read. */
    public void requireReached(JdbcTemplate caller, String topic) {
        if (!location.isReachedBy(caller)) {
            throw new IllegalStateException("A message to the topic \"" + topic
                    + "\" cannot be written into the outbox: " + location.describeUnreached());
        }
    }

    /**
     * Returns whether the calling thread has a transaction, and throws an exception if that transaction cannot write to
     * the outbox.
     */
    public boolean requireWritable(String topic) {
        ThreadTransaction open = transaction.find();
        if (open == null && ThreadTransaction.open() != null) {
            throw notWritableError(topic, "the active transaction does not use the outbox's data source");
        }
        if (open != null && open.isReadOnly()) {
            throw notWritableError(topic, "the active transaction is read-only");
        }
        return open != null;
    }

    /**
     * {@return whether the tables are in the given data source}
     *
     * @hidden
     */
    @Internal
    public boolean isStoredIn(DataSource dataSource) {
        return transaction.uses(dataSource);
    }

    /** Returns a timestamp that increases with each call. */
    public long nextTimestamp() {
        return hybridClock.next(clock.now().micros());
    }

    /** Returns the insert for a caller's connection. */
    public Sql insertStatement(Row row, long writtenAt) {
        return headers.insert(
                location.qualify(table.name()),
                "id, application, owner, written_at, topic, payload",
                new Sql(
                        "?, ?, ?, ?, ?, ?",
                        row.key(),
                        table.application(),
                        row.owner().toString(),
                        writtenAt,
                        row.topic(),
                        encode(row.payload())),
                row.headers());
    }

    public static String encode(Body payload) {
        return Base64.getEncoder().encodeToString(payload.bytes());
    }

    public static Body decode(String payload) {
        return Body.of(Base64.getDecoder().decode(payload));
    }

    @Override
    public Set<String> claim(List<Row> messages, ProcessId owner, List<MessageId> ids) {
        // The former owner may still be running, and may have numbered a message since it was read
        String claim = "update " + table.name() + " set owner = ?, sender = ?, message_number = ?"
                + " where id = ? and owner = ? and coalesce(message_number, 0) = ?";
        List<Object[]> parameters = IntStream.range(0, messages.size())
                .mapToObj(i -> parameters(messages.get(i), owner, ids.get(i)))
                .toList();
        return translateErrors(() -> runner.runInTransaction(jdbc -> {
            int[] updateCounts = jdbc.batchUpdate(claim, parameters);
            Set<String> claimed = new HashSet<>();
            Map<String, MessageId> unconfirmed = new HashMap<>();
            for (int i = 0; i < messages.size(); i++) {
                if (updateCounts[i] > 0) {
                    claimed.add(messages.get(i).key());
                } else {
                    // A driver may not report update counts for a batch, and an earlier attempt may have committed
                    // without confirmation
                    unconfirmed.put(messages.get(i).key(), ids.get(i));
                }
            }
            claimed.addAll(unconfirmed.isEmpty() ? List.of() : findKeysWithIds(jdbc, owner, unconfirmed));
            return claimed;
        }));
    }

    /** Returns the keys of the rows that have the given owner and message ids. */
    private List<String> findKeysWithIds(JdbcTemplate jdbc, ProcessId owner, Map<String, MessageId> ids) {
        Sql sql = new Sql(
                        "select id, sender, message_number from " + table.name()
                                + " where owner = ? and sender is not null and ",
                        owner.toString())
                .add(Dialect.of(jdbc).in("id", List.copyOf(ids.keySet())));
        return jdbc
                .query(
                        sql.text(),
                        (row, number) -> Map.entry(
                                row.getString(1), new MessageId(ProcessId.parse(row.getString(2)), row.getLong(3))),
                        sql.values())
                .stream()
                .filter(ids.entrySet()::contains)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Object[] parameters(Row message, ProcessId owner, MessageId id) {
        MessageId previousId = message.id();
        return new Object[] {
            owner.toString(),
            id.sender().toString(),
            id.number(),
            message.key(),
            message.owner().toString(),
            previousId == null ? 0L : previousId.number()
        };
    }

    @Override
    public void remove(Collection<String> handled) {
        String sql = "delete from " + table.name() + " where id = ?";
        List<Object[]> parameters =
                handled.stream().map(key -> new Object[] {key}).toList();
        int[] unused = translateErrors(() -> runner.runInTransaction(jdbc -> jdbc.batchUpdate(sql, parameters)));
    }

    @Override
    public Map<ProcessId, Long> owners() {
        Sql sql = new Sql(
                        "select owner, min(written_at), count(*) from " + table.name() + " where application = ? and ",
                        table.application())
                .add(keys.clusterCondition())
                .add(" group by owner");
        List<Owner> owners = translateErrors(() -> runner.run(jdbc -> jdbc.query(
                sql.text(),
                (row, number) -> new Owner(ProcessId.parse(row.getString(1)), row.getLong(2), row.getLong(3)),
                sql.values())));
        prepare();
        size = owners.stream().mapToLong(Owner::messages).sum();
        return owners.stream().collect(Collectors.toMap(Owner::process, Owner::oldest));
    }

    /** Inspects the table ahead of the first publisher, who may hold the last connection of the pool. */
    void prepare() {
        boolean unused = translateErrors(() -> {
            location.prepare();
            headers.refresh();
            return true;
        });
    }

    private record Owner(ProcessId process, long oldest, long messages) {}

    @Override
    public Set<ProcessId> senders() {
        String sql = "select distinct sender from " + table.name() + " where sender is not null";
        return translateErrors(() -> runner.run(jdbc -> jdbc.queryForList(sql, String.class))).stream()
                .map(ProcessId::parse)
                .collect(Collectors.toSet());
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public List<Row> first(ProcessId owner, int limit) {
        String sql = "select id, sender, message_number, topic, payload, " + translateErrors(headers::select) + " from "
                + table.name()
                + " where owner = ? and application = ?"
                + " order by case when sender is null then 1 else 0 end, sender, message_number, written_at";
        return translateErrors(() -> runner.run(jdbc -> {
            jdbc.setMaxRows(limit);
            return jdbc.query(sql, (row, number) -> mapRow(row, owner), owner.toString(), table.application());
        }));
    }

    private static Row mapRow(ResultSet row, ProcessId owner) throws SQLException {
        String sender = row.getString(2);
        return new Row(
                row.getString(1),
                owner,
                sender == null ? null : new MessageId(ProcessId.parse(sender), row.getLong(3)),
                row.getString(4),
                decode(row.getString(5)),
                Headers.fromBase64(row.getString(6)));
    }

    private static IllegalStateException notWritableError(String topic, String reason) {
        return new IllegalStateException("A message to the topic \"" + topic + "\" cannot be written into the outbox: "
                + reason + ". Publish it in a read-write transaction on the outbox's data source, or outside any"
                + " transaction.");
    }

    public <T> T translateErrors(Supplier<@Nullable T> statements) {
        try {
            return Objects.requireNonNull(statements.get());
        } catch (DataAccessException e) {
            throw FeatureTables.of(table).translateFailure(e, "The outbox cannot be used: ");
        }
    }
}
