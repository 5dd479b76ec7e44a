package io.coordination.causal;

import io.coordination.ProcessId;
import java.time.Duration;

/**
 * Receives messaging events. All methods do nothing by default.
 *
 * <p>Methods may be called on any thread. Calls are sequential, except for {@link #refused}, {@link #handled} and
 * {@link #failed}. Implementations must not block or throw.
 */
public interface MessageObserver {

    /** Called when this process has published a message with a payload of the given size. */
    default void published(String topic, MessageId id, int bytes) {}

    /** Called when this process has refused to publish a message. */
    default void refused(String topic, MessageRefusedException.Reason reason) {}

    /**
     * Called when a message has arrived before a causal predecessor, and is held back until that predecessor arrives.
     */
    default void heldBack(MessageId id, MessageId waitsFor) {}

    /** Called when a subscriber has handled a message. */
    default void handled(String subscriber, MessageId id, Duration duration) {}

    /**
     * Called when a handler has failed. Attempts are numbered from 1, and the handler is called again if any attempts
     * remain.
     */
    default void failed(String subscriber, MessageId id, int attempt, Duration duration, Throwable cause) {}

    /** Called when a subscriber has given up on a message, which has become a dead letter. */
    default void deadLetter(DeadLetter letter) {}

    /** Called when {@link DeadLetters#take} has failed to accept a dead letter. The message is lost. */
    default void deadLetterNotTaken(DeadLetter letter, Throwable failure) {}

    /** Called when a message from another process has been dropped. */
    default void dropped(DropReason reason) {}

    /** Called when a missing message has been received after a retransmission request. */
    default void repaired(MessageId id) {}

    /**
     * Called when messages that other processes received are skipped. The subscribers of this process will not receive
     * them.
     */
    default void skipped(MessagesSkipped skipped) {}

    /** Called when this process stops waiting for another process. */
    default void left(MemberLeft left) {}

    /** Called when this process has joined or rejoined. */
    default void joined() {}

    /** Called when this process closes before the other processes have confirmed receipt of all its messages. */
    default void leftEarly() {}

    enum DropReason {
        /** The message was already received. */
        DUPLICATE,
        /**
         * The message is further ahead of the handled messages than the sender's window allows. It will be requested
         * later.
         */
        BEYOND_WINDOW,
        /** The buffer for unhandled messages is full. The message will be requested later. */
        NO_ROOM,
        /** The maximum number of known processes has been reached. */
        TOO_MANY_PROCESSES,
        /** The message is inconsistent: it depends on a message of this process that was never published. */
        IMPOSSIBLE
    }

    /**
     * Messages that the subscribers of this process will not receive.
     *
     * @param handledByOthers true if other processes have handled the messages and no longer retain them, in which case
     *     subscribers with state transfer received state that includes them; false if their sender is gone and no
     *     process has them
     */
    record MessagesSkipped(ProcessId sender, long first, long last, boolean handledByOthers) {}

    /**
     * A process that is no longer waited for.
     *
     * @param firstUnhandled the first message from this process that the other process has not confirmed as handled, or
     *     0 if there is none
     * @param lastUnhandled the last such message
     */
    record MemberLeft(ProcessId process, Reason reason, long firstUnhandled, long lastUnhandled) {

        public enum Reason {
            /** The process has shut down. If it had an {@link Inbox}, messages were retained for it until now. */
            GOODBYE,
            /**
             * A later process with the same node id has joined, and receives the messages that this one did not handle.
             */
            REPLACED,
            /** The process had no link for too long. */
            SILENT,
            /** The process made no progress for too long. */
            BEHIND
        }
    }
}
