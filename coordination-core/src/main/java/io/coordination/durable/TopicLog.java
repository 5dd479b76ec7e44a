package io.coordination.durable;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.channel.Body;
import io.coordination.work.internal.Headers;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Stores the messages of durable topics in commit order. A message is written without a position, and is assigned one
 * after its commit. A reader that has seen a position has therefore seen all earlier positions.
 *
 * <p>Implementations must be thread-safe and may block. Each method is atomic; after an exception, it is unknown
 * whether the call took effect.
 *
 * @hidden
 */
@Internal
public interface TopicLog {

    /**
     * Writes a message to the outbox and the log, like {@link Outbox#add}.
     *
     * @param onCommit runs after the commit, and must not block
     */
    default AddedMessage add(ProcessId owner, String topic, Body payload, Headers headers, Runnable onCommit) {
        return add(owner, topic, payload, onCommit);
    }

    /** Writes a message without headers. */
    AddedMessage add(ProcessId owner, String topic, Body payload, Runnable onCommit);

    /** Like {@link #add}, but writes nothing to the outbox. The returned row only describes the message. */
    default AddedMessage append(ProcessId owner, String topic, Body payload, Headers headers, Runnable onCommit) {
        throw new UnsupportedOperationException(getClass().getName() + " must implement append.");
    }

    /**
     * A message that has been added.
     *
     * @param isUndone tells after the commit whether a rollback to a savepoint has removed the message
     * @hidden
     */
    record AddedMessage(Outbox.Row row, MessageId id, BooleanSupplier isUndone) {

        /** Describes a message that shares the outcome of its transaction. */
        public AddedMessage(Outbox.Row row, MessageId id) {
            this(row, id, () -> false);
        }
    }

    /** Records that a process writes all its durable messages to this log. The record is kept for a day. */
    void announce(ProcessId writer);

    /**
     * Adds a message received over a link, unless it was already added. The messages of one sender must arrive in
     * increasing number order.
     *
     * @param sender the process that numbered the message
     * @return false if the sender has {@linkplain #announce announced} itself, in which case it writes its own messages
     *     to the log
     */
    default boolean accept(String topic, ProcessId sender, MessageId id, Body payload, Headers headers) {
        return accept(topic, sender, id, payload);
    }

    /** Adds a message without headers. */
    boolean accept(String topic, ProcessId sender, MessageId id, Body payload);

    /**
     * Adds the messages that a terminated process wrote only to the outbox, unless they were already added.
     *
     * @param logOnlyTopics the topics whose messages are removed from the outbox. Messages of other topics stay in the
     *     outbox to be broadcast
     */
    void adopt(ProcessId owner, Set<String> logOnlyTopics);

    /**
     * Assigns the next positions to committed messages, in commit order.
     *
     * @return the number of messages that were assigned a position
     */
    int assignPositions(String topic, int maximum);

    /** {@return the first messages after a position} */
    List<LogEntry> read(String topic, long after, int maximum);

    /**
     * {@return the positions of messages by key, with 0 for a message that has no position yet} Deleted messages are
     * omitted.
     */
    Map<String, Long> findPositions(List<String> keys);

    /** {@return the position of the first message committed at or after the given time} */
    OptionalLong findFirstPositionSince(String topic, long time);

    /**
     * Deletes messages up to the given position.
     *
     * @return the number of deleted messages
     */
    int delete(String topic, long upTo, int maximum);

    /** Like {@link #delete}, but stops at the stored {@link Cursor.Kind#START START} cursor, which a failover may have moved back. */
    default int deleteHandled(String topic, long upTo, int maximum) {
        return delete(topic, upTo, maximum);
    }
}
