package io.coordination.durable;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** The steps of a transaction on the keys of one listener, in their order. Each is one round trip where the database allows that. */
public interface KeyTransaction {

    /**
     * Waits for the other transactions of the listener, and reads.
     *
     * @param keys whose rows are read if they exist
     * @param earliest how many further rows are read, by their time
     * @param messages how many messages after the listener's cursor are read
     * @throws IllegalStateException if the listener is not registered
     */
    Found begin(List<String> keys, int earliest, int messages);

    record Found(long now, List<KeyRow> named, List<KeyRow> earliest, List<LogEntry> messages) {}

    /**
     * Reads more.
     *
     * @param asked keys that may have rows
     * @param claimed keys whose first deliveries are read
     */
    Stored read(List<String> asked, List<String> claimed, int deliveriesOfEach);

    /** @param deliveries by key, each list by position */
    record Stored(Set<String> existing, Map<String, List<LogEntry>> deliveries) {}

    /**
     * Writes with the commit.
     *
     * @param cursor the new position of the listener; 0 to leave it
     * @param deliveries the keys of new ones, by position
     */
    void write(long cursor, Map<Long, String> deliveries, List<KeyRow> put, List<String> delete);

    /**
     * A key that has deliveries, or had some when it was claimed.
     *
     * @param owner the process with the lease; empty if there is none
     * @param dueAt when the lease or the pause after a failure ends
     * @param attempts how often the message at {@code failedPosition} has failed
     * @param first the lowest position with a delivery, 0 if there is none; it is read and not written
     */
    record KeyRow(String key, String owner, long dueAt, long failedPosition, int attempts, long first) {

        KeyRow with(String newOwner, long newDueAt) {
            return new KeyRow(key, newOwner, newDueAt, failedPosition, attempts, first);
        }
    }
}
