package io.coordination.jdbc.internal.message;

import io.coordination.ProcessId;
import io.coordination.causal.Outbox.Row;
import io.coordination.channel.Body;
import io.coordination.jdbc.OutboxTable;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableLocation;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.jdbc.internal.transaction.CallersTransaction;
import io.coordination.jdbc.internal.transaction.Substitute;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.time.HybridClock;
import io.coordination.time.TimeSource;
import io.coordination.work.internal.Headers;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;

/** Writes rows into the outbox on the caller's connection, for the outbox itself and for the log of durable topics. Thread-safe. */
public final class OutboxWriter {

    /** The network timeout for statements outside the caller's transaction. */
    private static final Duration NETWORK_TIMEOUT = Duration.ofSeconds(15);

    public final CallersTransaction transaction;
    public final Database database;
    public final OutboxTable table;
    public final OutboxKeys keys;

    private final TableSet tables;
    private final TableLocation location;
    private final TimeSource clock = new SystemTimeSource();
    private final HybridClock hybridClock = new HybridClock();

    public OutboxWriter(DataSource dataSource, OutboxTable table, String cluster) {
        this.tables = new TableSet(Feature.OUTBOX, table.name());
        this.database = tables.in(dataSource, NETWORK_TIMEOUT);
        this.table = table;
        this.keys = new OutboxKeys(cluster);
        OwnConnections own = OwnConnections.of(dataSource);
        this.location = new TableLocation(own, tables, table.name());
        this.transaction = new CallersTransaction(own, tables, new Substitute(location::isReachedBy, false));
    }

    /**
     * Returns whether the calling thread has a transaction, and throws an exception if that transaction cannot write to
     * the outbox.
     */
    public boolean requireWritable(String topic) {
        return requireWritable(reason -> describeRefusal(topic) + reason + ". Publish it");
    }

    /** @param errorStart returns the error for a reason, up to the object of its remedy */
    public boolean requireWritable(UnaryOperator<String> errorStart) {
        ThreadTransaction open = transaction.find();
        if (open == null && ThreadTransaction.open() != null) {
            throw notWritableError(errorStart.apply("the active transaction does not use the outbox's data source"));
        }
        if (open != null && open.isReadOnly()) {
            throw notWritableError(errorStart.apply("the active transaction is read-only"));
        }
        return open != null;
    }

    /** Returns a timestamp that increases with each call. */
    public long nextTimestamp() {
        return hybridClock.next(clock.now().micros());
    }

    public NewMessage newMessage(
            ProcessId owner, String topic, Body payload, Headers messageHeaders, boolean hasOutboxRow) {
        long number = nextTimestamp();
        return new NewMessage(
                new Row(keys.newLoggedKey(number), owner, null, topic, payload, messageHeaders), number, hasOutboxRow);
    }

    /** Looks up the table before the caller's connection is taken, because that may need another one. */
    public void prepareInsert() {
        location.prepare();
    }

    /** Throws an exception unless the caller's connection reaches the table that the instances read. */
    String requirePrefix(Session caller, String topic) {
        return location.requirePrefix(caller, describeRefusal(topic));
    }

    /** Returns the insert of a message that is not in the log. */
    public Sql insertStatement(Session caller, Row row) {
        return insertStatement(
                caller.dialect(),
                requirePrefix(caller, row.topic()),
                List.of(new NewMessage(row, nextTimestamp(), true)));
    }

    Sql insertStatement(Dialect dialect, String prefix, List<NewMessage> messages) {
        List<List<Object>> rows = messages.stream()
                .map(message -> List.<Object>of(
                        message.row().key(),
                        table.application(),
                        message.row().owner().toString(),
                        message.number(),
                        message.row().topic(),
                        encode(message.row().payload()),
                        Headers.of(message.row().headers()).toBase64()))
                .toList();
        return new Sql("insert into " + prefix + table.name()
                        + " (id, application, owner, written_at, topic, payload, headers) ")
                .add(dialect.insertRows(rows));
    }

    public static String encode(Body payload) {
        return Base64.getEncoder().encodeToString(payload.bytes());
    }

    public static Body decode(String payload) {
        return Body.of(Base64.getDecoder().decode(payload));
    }

    /** Inspects the table ahead of the first publisher, who may hold the last connection of the pool. */
    public void prepare() {
        translateErrors(() -> {
            location.prepare();
            return true;
        });
    }

    static String describeRefusal(String topic) {
        return "A message to the topic \"" + topic + "\" cannot be written into the outbox: ";
    }

    private static IllegalStateException notWritableError(String start) {
        return new IllegalStateException(
                start + " in a read-write transaction on the outbox's data source, or outside any transaction.");
    }

    public <T> T translateErrors(Supplier<@Nullable T> statements) {
        try {
            return Objects.requireNonNull(statements.get());
        } catch (DataAccessException e) {
            throw tables.translateFailure(e, "The outbox cannot be used: ");
        }
    }
}
