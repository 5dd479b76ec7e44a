package io.coordination.spring.autoconfigure;

import io.coordination.jdbc.JournalTable;
import io.coordination.journal.JournalSettings;
import java.time.Duration;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * The properties under {@code coordination.operations.durable}.
 *
 * @param lease Time after which the durable operations of a silent instance are undone by another one.
 * @param retention How long the result of a durable operation with an id is kept for further calls with that id.
 * @param maximumSize Maximum size of the arguments of a durable operation as JSON, and of its result. At most 1MB.
 * @param recoveryConcurrency Number of operations that an instance undoes from the journal at a time.
 * @param retryBackoff Pause before a failed rollback of a durable operation is tried again, doubled before each further try.
 * @param maximumRetryBackoff Longest pause between two tries of such a rollback.
 * @param table Table of the journal, in the database of the application. The names of three further tables begin with it.
 */
public record DurableOperationProperties(
        @DefaultValue("10s") Duration lease,
        @DefaultValue("24h") Duration retention,
        @DefaultValue("64KB") DataSize maximumSize,
        @DefaultValue("8") int recoveryConcurrency,
        @DefaultValue("1s") Duration retryBackoff,
        @DefaultValue("15m") Duration maximumRetryBackoff,
        @DefaultValue(JournalTable.DEFAULT_NAME) String table) {

    static final DurableOperationProperties DEFAULTS = new DurableOperationProperties(
            Duration.ofSeconds(10),
            Duration.ofHours(24),
            DataSize.ofKilobytes(64),
            8,
            Duration.ofSeconds(1),
            Duration.ofMinutes(15),
            JournalTable.DEFAULT_NAME);

    JournalSettings settings() {
        return new JournalSettings(lease, retention, size(), recoveryConcurrency, retryBackoff, maximumRetryBackoff);
    }

    int size() {
        return (int) Math.max(0, Math.min(Integer.MAX_VALUE, maximumSize.toBytes()));
    }
}
