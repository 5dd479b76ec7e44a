package io.coordination.causal.internal;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.channel.Body;
import io.coordination.work.internal.Headers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * An outbox that has a log beside it, from which most subscribers read durable messages. Such a message needs the
 * outbox and the broadcast only for the other subscribers. Thread-safe.
 */
public interface MessageLog {

    /** Throws an exception unless the log exists. May block. */
    void requireTables();

    /** Whether this process and the given ones read the topic only from the log. Does not block. */
    boolean isSufficient(String topic, List<ProcessId> receivers);

    /**
     * Returns whether a process may join through this one now, because every publisher broadcasts its messages. If
     * not, the call asks them to. Does not block.
     */
    boolean admit(ProcessId newcomer);

    /** Receives the publisher of the synchronizer that uses this log. */
    default void attach(DelayedPublisher publisher) {}

    /** Writes a message to the log, in the calling thread's transaction. */
    Entry append(ProcessId owner, String topic, Body payload, Headers headers);

    /** Writes a message to the log and to the outbox, in the calling thread's transaction. */
    Entry appendWithOutboxRow(ProcessId owner, String topic, Body payload, Headers headers);

    /** Returns a stage that completes when the listeners of the running instances have handled a committed message. */
    CompletionStage<MessageId> whenHandled(Entry entry, Duration timeout);

    /**
     * A message in the log.
     *
     * @param key its key in the log
     * @param row what the outbox needs to number the message for the broadcast, even if it has no such row
     * @param isUndone tells after the commit whether a rollback to a savepoint has removed the message
     */
    record Entry(String key, MessageId id, Outbox.Row row, BooleanSupplier isUndone) {}
}
