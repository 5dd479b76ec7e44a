package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.channel.Body;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.message.OutboxWriter;
import io.coordination.work.internal.Headers;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;

/**
 * Stores durable messages in the application's PostgreSQL, MariaDB, MySQL or H2 database. A message is written in the
 * caller's transaction.
 *
 * <p>Thread-safe. A call blocks for one or two statements. Rows are accessed by primary key, so that no application
 * transaction has to wait for them.
 */
public final class JdbcOutbox implements Outbox {

    final OutboxWriter writer;
    private final OutboxTable table;
    private final Database database;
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
        this.writer = new OutboxWriter(dataSource, table, cluster);
        this.table = table;
        this.database = writer.database;
    }

    @Override
    public Row add(ProcessId owner, String topic, Body payload) {
        return add(owner, topic, payload, Headers.NONE);
    }

    @Override
    public Row add(ProcessId owner, String topic, Body payload, Map<String, String> messageHeaders) {
        writer.requireWritable(topic);
        Row row = new Row(writer.keys.newUnloggedKey(), owner, null, topic, payload, messageHeaders);
        writer.translateErrors(() -> {
            writer.prepareInsert();
            return writer.transaction.run(jdbc -> {
                Sql insert = writer.insertStatement(jdbc, row);
                return jdbc.update(insert.text(), insert.values());
            });
        });
        return row;
    }

    /**
     * {@return whether the tables are in the given data source}
     *
     * @hidden
     */
    @Internal
    public boolean isStoredIn(DataSource dataSource) {
        return writer.transaction.uses(dataSource);
    }

    @Override
    public Set<String> claim(List<Row> messages, ProcessId owner, List<MessageId> ids) {
        // The former owner may still be running, and may have numbered a message since it was read
        String claim = "update " + table.name() + " set owner = ?, sender = ?, message_number = ?"
                + " where id = ? and owner = ? and coalesce(message_number, 0) = ?";
        List<Object[]> parameters = IntStream.range(0, messages.size())
                .mapToObj(i -> parameters(messages.get(i), owner, ids.get(i)))
                .toList();
        return writer.translateErrors(() -> database.inOwnTransaction(jdbc -> {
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
    private List<String> findKeysWithIds(Session jdbc, ProcessId owner, Map<String, MessageId> ids) {
        Sql sql = new Sql(
                        "select id, sender, message_number from " + table.name()
                                + " where owner = ? and sender is not null and ",
                        owner.toString())
                .add(jdbc.dialect().in("id", List.copyOf(ids.keySet())));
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
        writer.translateErrors(() -> database.inOwnTransaction(jdbc -> jdbc.batchUpdate(sql, parameters)));
    }

    @Override
    public Map<ProcessId, Long> owners() {
        Sql sql = new Sql(
                        "select owner, min(written_at), count(*) from " + table.name() + " where application = ? and ",
                        table.application())
                .add(writer.keys.clusterCondition())
                .add(" group by owner");
        List<Owner> owners = writer.translateErrors(() -> database.call(jdbc -> jdbc.query(
                sql.text(),
                (row, number) -> new Owner(ProcessId.parse(row.getString(1)), row.getLong(2), row.getLong(3)),
                sql.values())));
        writer.prepare();
        size = owners.stream().mapToLong(Owner::messages).sum();
        return owners.stream().collect(Collectors.toMap(Owner::process, Owner::oldest));
    }

    private record Owner(ProcessId process, long oldest, long messages) {}

    @Override
    public Set<ProcessId> senders() {
        String sql = "select distinct sender from " + table.name() + " where sender is not null";
        return writer.translateErrors(() -> database.call(jdbc -> jdbc.queryForList(sql, String.class))).stream()
                .map(ProcessId::parse)
                .collect(Collectors.toSet());
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public List<Row> first(ProcessId owner, int limit) {
        String sql = "select id, sender, message_number, topic, payload, headers from "
                + table.name()
                + " where owner = ? and application = ?"
                + " order by case when sender is null then 1 else 0 end, sender, message_number, written_at";
        return writer.translateErrors(() -> database.call(jdbc -> {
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
                OutboxWriter.decode(row.getString(5)),
                Headers.fromBase64(row.getString(6)));
    }
}
