package io.coordination.spring.autoconfigure;

import io.coordination.jdbc.JournalTable;
import io.coordination.journal.JournalSettings;
import java.time.Duration;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * The properties under {@code coordination.operations.durable}.
 *
 * @param lease Time after which the durable operations of an unresponsive instance are rolled back by another instance.
 * @param retention How long the result of a durable operation with an id is retained for later calls with that id.
 * @param maximumSize Maximum size in UTF-8 of the JSON of a durable operation's arguments, and of its result. At most
 *     1MB.
 * @param recoveryConcurrency Number of operations from the journal that an instance rolls back concurrently.
 * @param retryBackoff Delay before a failed rollback of a durable operation is retried, doubled for each further retry.
 * @param maximumRetryBackoff Maximum delay between two retries of a failed rollback.
 * @param table Name of the journal table in the application's database. It is also the prefix of three more tables.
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
        return new JournalSettings(
                lease, retention, maximumSizeInBytes(), recoveryConcurrency, retryBackoff, maximumRetryBackoff);
    }

    int maximumSizeInBytes() {
        return (int) Math.max(0, Math.min(Integer.MAX_VALUE, maximumSize.toBytes()));
    }
}
