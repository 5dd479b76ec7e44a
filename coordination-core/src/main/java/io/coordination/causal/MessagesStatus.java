package io.coordination.causal;

import io.coordination.ProcessId;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a process's messaging progress.
 *
 * @param clock the number of messages from each process that were delivered to local subscribers
 * @param members the other processes that are or were recently linked
 * @param heldBack the messages that arrived too early, each with the message it is waiting for; at most
 *     {@link #MOST_HELD_BACK}
 * @param heldBackMessages the number of messages that arrived too early
 * @param bufferedBytes the payload bytes that were received but not yet handled
 * @param unhandledMessages the number of this process's messages that not all processes have handled
 * @param keptBytes the payload bytes retained for other processes
 */
public record MessagesStatus(
        ProcessId process,
        State state,
        VectorClock clock,
        List<MemberProgress> members,
        List<SubscriberProgress> subscribers,
        List<HeldBack> heldBack,
        int heldBackMessages,
        long bufferedBytes,
        int unhandledMessages,
        long keptBytes) {

    public static final int MOST_HELD_BACK = 100;

    public MessagesStatus {
        members = List.copyOf(members);
        subscribers = List.copyOf(subscribers);
        heldBack = List.copyOf(heldBack);
    }

    /** {@return the longest time that a held-back message has been waiting, or null if there is none} */
    public @Nullable Duration longestHeldBack() {
        return heldBack.stream().map(HeldBack::since).max(Duration::compareTo).orElse(null);
    }

    /** The participation state of a process. */
    public enum State {
        NEW,
        /** The process is determining its starting point. Subscribers receive nothing yet. */
        JOINING,
        /** The process is participating. */
        JOINED,
        /**
         * The process has missed messages that are no longer retained, and is resuming from another process's position.
         */
        RESYNCING,
        CLOSED
    }

    /**
     * The progress of another process.
     *
     * @param waitedFor whether messages are retained for it; false if it was unreachable or behind for too long
     * @param undelivered the number of this process's messages not yet delivered to its subscribers
     * @param unhandled the number of this process's messages that it has not yet handled
     */
    public record MemberProgress(
            ProcessId process, boolean linked, boolean waitedFor, long undelivered, long unhandled) {}

    /**
     * The progress of a local subscriber.
     *
     * @param running the number of messages being handled or awaiting redelivery
     * @param attempt the highest attempt number among those messages, or 0 if there are none
     */
    public record SubscriberProgress(String name, String topic, int waiting, int running, int attempt) {}

    /**
     * A message that arrived too early. The oldest message of each sender is listed first.
     *
     * @param since how long its sender's messages have been waiting
     */
    public record HeldBack(MessageId id, MessageId waitsFor, Duration since) {}
}
