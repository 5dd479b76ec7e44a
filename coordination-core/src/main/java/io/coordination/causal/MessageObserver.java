package io.coordination.causal;

import io.coordination.ProcessId;
import java.time.Duration;

/**
 * Receives the events of messages. Does nothing by default.
 *
 * <p>Threads: any, one call after another but for {@link #refused}, {@link #handled} and {@link #failed}. Must not block and not
 * throw.
 */
public interface MessageObserver {

    /** This process has published a message, whose payload has so many bytes. */
    default void published(String topic, MessageId id, int bytes) {}

    /** This process has not published a message. */
    default void refused(String topic, MessageRefusedException.Reason reason) {}

    /** A message came too early, and is kept until another one has come. */
    default void heldBack(MessageId id, MessageId waitsFor) {}

    /** A subscriber has handled a message. */
    default void handled(String subscriber, MessageId id, Duration took) {}

    /** A handler has failed, the first time with the attempt 1. It is called again if there are attempts left. */
    default void failed(String subscriber, MessageId id, int attempt, Duration took, Throwable cause) {}

    /** A subscriber has given up a message. */
    default void deadLetter(DeadLetter letter) {}

    /** {@link DeadLetters#take} has failed, and the message is lost. */
    default void deadLetterNotTaken(DeadLetter letter, Throwable failure) {}

    /** A message of another process was not taken. */
    default void dropped(DropReason reason) {}

    /** A missing message came when it was asked for. */
    default void repaired(MessageId id) {}

    /** Subscribers of this process are not given messages that others were given. */
    default void skipped(MessagesSkipped skipped) {}

    /** This process goes on without another one. */
    default void left(MemberLeft left) {}

    /** This process takes part from here on, or again. */
    default void joined() {}

    /** This process closes before others have confirmed that they have all its messages. */
    default void leftEarly() {}

    enum DropReason {
        /** It was there already. */
        DUPLICATE,
        /** It is further ahead of what was handled than a sender may be. It is asked for later. */
        BEYOND_WINDOW,
        /** Too many bytes are not handled. It is asked for later. */
        NO_ROOM,
        /** More processes are known than can be. */
        TOO_MANY_PROCESSES,
        /** It contradicts what this process knows: it comes after a message that this process has not published. */
        IMPOSSIBLE
    }

    /**
     * Messages that subscribers of this process are not given.
     *
     * @param handledByOthers true if others have handled them, and no longer keep them; subscribers that take over state were given
     *     the state that contains them. False if their sender is gone, and no process has them
     */
    record MessagesSkipped(ProcessId sender, long first, long last, boolean handledByOthers) {}

    /**
     * A process that is not waited for any more.
     *
     * @param firstUnhandled the first message of this process that it has not confirmed to have handled; 0 if there is none
     * @param lastUnhandled the last such message
     */
    record MemberLeft(ProcessId process, Reason reason, long firstUnhandled, long lastUnhandled) {

        public enum Reason {
            /** It has closed. If it had an {@link Inbox}, its messages were kept until now. */
            GOODBYE,
            /** A later process of its node takes part, and is given the messages that this one has not handled. */
            REPLACED,
            /** It was not linked for too long. */
            SILENT,
            /** It has handled nothing for too long. */
            BEHIND
        }
    }
}
