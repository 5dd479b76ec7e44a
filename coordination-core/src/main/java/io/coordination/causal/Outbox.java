package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.work.internal.Headers;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stores durable messages, atomically with the data written by their transactions, until every subscriber has handled
 * them.
 *
 * <p>Implementations must be thread-safe and may block. Store exceptions propagate to the caller unchanged, and nothing
 * is written in that case.
 */
public interface Outbox {

    /**
     * Writes a message in the calling thread's transaction, or immediately if there is none.
     *
     * @param owner the process that sends the message after the commit
     * @return the message, without an id
     * @throws IllegalStateException if the thread's transaction cannot write to this outbox
     */
    Row add(ProcessId owner, String topic, Body payload);

    /**
     * Like {@link #add(ProcessId, String, Body)}, and stores the headers for {@link #first}. The default implementation
     * does not store them, and therefore refuses a message on which the application has set any.
     */
    default Row add(ProcessId owner, String topic, Body payload, Map<String, String> headers) {
        if (Headers.of(headers).isRequired()) {
            throw new IllegalStateException("A message to the topic \"" + topic + "\" has headers, which the outbox "
                    + getClass().getName() + " does not store. Implement its method add with headers.");
        }
        return add(owner, topic, payload);
    }

    /**
     * Assigns ids and a new owner to messages, in one transaction.
     *
     * @param ids the ids, in the order of the messages
     * @return the keys of the messages that were still in the outbox and had not changed owner
     */
    Set<String> claim(List<Row> messages, ProcessId owner, List<MessageId> ids);

    /** Removes messages that every subscriber has handled. */
    void remove(Collection<String> keys);

    /**
     * {@return the processes that have messages in the outbox, each with the timestamp of its oldest message} The
     * timestamps of a process's messages increase in write order.
     */
    Map<ProcessId, Long> owners();

    /** {@return the senders in the ids of the stored messages} */
    Set<ProcessId> senders();

    /** {@return the number of stored messages as of the last call to {@link #owners}} Does not block. */
    long size();

    /**
     * {@return the first messages of a process: messages with an id in id order, followed by the rest in write order}
     */
    List<Row> first(ProcessId owner, int limit);

    /**
     * A message in the outbox.
     *
     * @param owner the process that sends it
     * @param id null until the message is first sent
     */
    record Row(
            String key,
            ProcessId owner,
            @Nullable MessageId id,
            String topic,
            Body payload,
            Map<String, String> headers) {

        /** Creates a message without headers. */
        public Row(String key, ProcessId owner, @Nullable MessageId id, String topic, Body payload) {
            this(key, owner, id, topic, payload, Map.of());
        }
    }
}
