package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.discovery.Mailbox;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SecureNonces;
import io.coordination.runtime.internal.WarningLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.springframework.dao.DataAccessException;

/**
 * Transports packets through a table, for databases without notifications. The receiver deletes the rows that it has
 * read.
 *
 * @hidden
 */
@Internal
public final class TableMailbox implements Mailbox {

    private static final Logger log = SanitizingLogger.named("io.coordination.discovery");
    private static final int BATCH_SIZE = 256;

    /** A poll ends after this many full batches, and the next poll continues with the remaining senders. */
    private static final int MAX_READS_PER_POLL = 16;

    /** How long packets are kept. Older packets are addressed to processes that have terminated. */
    private static final Duration RETENTION = Duration.ofMinutes(1);

    private final String address;
    private final Database database;
    private final String table;
    private final TableSet tables;
    private final String warningPrefix;
    private volatile Consumer<String> receiver = text -> {};
    private final WarningLimit warning = new WarningLimit();
    private long sentCount;
    private long nextCleanupAt = System.nanoTime();
    private String afterSender = "";

    /** Creates a mailbox. The table is used only between instances that have no direct link. */
    public TableMailbox(DataSource dataSource, MailboxTable table, Duration timeout) {
        this(Database.of(dataSource, timeout, Database.Explainer.NONE), table, new SecureNonces().hex(), "");
    }

    /** @param warningPrefix the start of the warning that is logged if the table is missing */
    TableMailbox(Database database, MailboxTable table, String address, String warningPrefix) {
        this.tables = new TableSet(Feature.MAILBOX, table.name());
        this.database = database;
        this.table = table.name();
        this.address = address;
        this.warningPrefix = warningPrefix;
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public void open(Consumer<String> newReceiver) {
        receiver = newReceiver;
    }

    @Override
    public void send(List<Packet> packets) {
        for (List<Packet> batch : Sql.split(packets, BATCH_SIZE)) {
            List<Object> values = new ArrayList<>();
            batch.forEach(packet -> values.addAll(List.of(packet.to(), address, ++sentCount, packet.text())));
            run(jdbc -> jdbc.update(
                    "insert into " + table + " (receiver, sender, packet_number, packet, sent_at) values "
                            + String.join(
                                    ", ",
                                    Collections.nCopies(
                                            batch.size(),
                                            "(?, ?, ?, ?, " + jdbc.dialect().now() + ")")),
                    values.toArray()));
        }
        if (System.nanoTime() - nextCleanupAt >= 0) {
            nextCleanupAt = System.nanoTime() + RETENTION.toNanos();
            run(jdbc -> jdbc.update(
                    "delete from " + table + " where sent_at < "
                            + jdbc.dialect().now() + " - ?",
                    Sql.toMicros(RETENTION)));
        }
    }

    @Override
    public boolean poll() {
        int reads = 0;
        do {
            readBatch();
        } while (!afterSender.isEmpty() && ++reads < MAX_READS_PER_POLL);
        return true;
    }

    /**
     * Reads one batch. After a full batch, the next read starts with the next sender, so that one sender cannot starve
     * the others.
     */
    private void readBatch() {
        record Row(String sender, long number, String text) {}
        List<Row> rows = run(jdbc -> jdbc.query(
                "select sender, packet_number, left(packet, " + Packet.MAXIMUM_LENGTH + ") from " + table
                        + " where receiver = ? and sender > ? order by sender, packet_number"
                        + jdbc.dialect().limit(BATCH_SIZE),
                (row, index) -> new Row(row.getString(1), row.getLong(2), String.valueOf(row.getString(3))),
                address,
                afterSender));
        afterSender = rows.size() < BATCH_SIZE ? "" : rows.get(BATCH_SIZE - 1).sender;
        Map<String, Long> lastNumberBySender = new HashMap<>();
        for (Row row : rows) {
            lastNumberBySender.put(row.sender, row.number);
            receiver.accept(row.text);
        }
        lastNumberBySender.forEach((sender, number) -> run(jdbc -> jdbc.update(
                "delete from " + table + " where receiver = ? and sender = ? and packet_number <= ?",
                address,
                sender,
                number)));
    }

    /** Deletes the pending packets addressed to this instance. */
    void clear() {
        run(jdbc -> jdbc.update("delete from " + table + " where receiver = ?", address));
    }

    private <T> T run(Function<Session, T> statement) {
        try {
            return database.call(jdbc -> tables.run(jdbc, statement));
        } catch (DataAccessException failure) {
            RuntimeException translated = tables.translateFailure(failure, "");
            if (translated != failure && warning.once()) {
                log.warn(
                        "{}Messages reach only instances with a direct link. {}",
                        warningPrefix,
                        translated.getMessage());
            }
            throw translated;
        }
    }
}
