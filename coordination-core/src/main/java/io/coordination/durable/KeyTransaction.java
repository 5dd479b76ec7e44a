package io.coordination.durable;

import io.coordination.Internal;
import io.coordination.durable.internal.Scan;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The steps of a transaction on the message keys of one listener, declared in the order in which they are called. Each
 * step is a single round trip if the database allows it.
 *
 * @hidden
 */
@Internal
public interface KeyTransaction {

    /**
     * Waits for the listener's other transactions, then reads the current state.
     *
     * @param keys the keys whose rows are read if they exist
     * @param earliest the number of additional rows to read, ordered by due time
     * @param messages the number of messages to read after the listener's cursor
     * @throws IllegalStateException if the listener is not registered
     */
    Snapshot begin(List<String> keys, int earliest, int messages);

    /**
     * Like the variant without a scan, but may leave out its unwanted messages, except the last. It must leave out none
     * if the cursor is before the scan, or if the scan's last message is no longer at its position.
     */
    default Snapshot begin(List<String> keys, int earliest, int messages, Scan scan) {
        return begin(keys, earliest, messages);
    }

    /** @hidden */
    record Snapshot(long now, List<KeyRow> requested, List<KeyRow> earliest, List<LogEntry> messages) {}

    /**
     * Reads which keys exist, and the deliveries of the claimed keys.
     *
     * @param candidateKeys the keys to check for rows
     * @param claimed the keys whose first deliveries are read
     */
    StoredKeys read(List<String> candidateKeys, List<String> claimed, int deliveriesPerKey);

    /**
     * The result of {@link #read}.
     *
     * @param deliveries the pending deliveries by key, each list ordered by position
     * @hidden
     */
    record StoredKeys(Set<String> existing, Map<String, List<LogEntry>> deliveries) {}

    /**
     * Writes the changes together with the commit.
     *
     * @param cursor the listener's new position, or 0 to leave it unchanged
     * @param deliveries the keys of the new deliveries, by position
     */
    void write(long cursor, Map<Long, String> deliveries, List<KeyRow> put, List<String> delete);

    /**
     * The row of a key that has pending deliveries, or had some when it was claimed.
     *
     * @param owner the process that holds the lease, or empty if there is none
     * @param dueAt when the lease or the backoff after a failure ends
     * @param attempts how many times the message at {@code failedPosition} has failed
     * @param crashes how many instances have stopped responding while that message was the next one of their key
     * @param first the lowest position with a delivery, or 0 if there is none; read-only
     * @hidden
     */
    record KeyRow(String key, String owner, long dueAt, long failedPosition, int attempts, long first, int crashes) {

        /** Creates a row without crashes. */
        public KeyRow(String key, String owner, long dueAt, long failedPosition, int attempts, long first) {
            this(key, owner, dueAt, failedPosition, attempts, first, 0);
        }

        /** Returns this row with the failures and crashes of its first message, and no others. */
        KeyRow forFirstMessage() {
            return failedPosition == first ? this : new KeyRow(key, owner, dueAt, first, 0, first, 0);
        }

        KeyRow withCrash() {
            return new KeyRow(key, owner, dueAt, failedPosition, attempts, first, crashes + 1);
        }

        KeyRow with(String newOwner, long newDueAt) {
            return new KeyRow(key, newOwner, newDueAt, failedPosition, attempts, first, crashes);
        }
    }
}
