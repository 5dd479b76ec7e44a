package io.coordination.causal;

import io.coordination.ProcessId;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far a process is with messages, at one moment.
 *
 * @param clock the number of messages of each process that were given to subscribers here
 * @param members the others that it is linked to, or was lately
 * @param heldBack messages that came too early, with what each one waits for; at most {@link #MOST_HELD_BACK}
 * @param heldBackMessages how many came too early
 * @param bufferedBytes bytes of payloads that came and were not handled
 * @param unhandledMessages own messages that not everybody has handled
 * @param keptBytes bytes of payloads that are kept for others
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

    /** {@return the longest time that a message has waited; null if none waits} */
    public @Nullable Duration longestHeldBack() {
        return heldBack.stream().map(HeldBack::since).max(Duration::compareTo).orElse(null);
    }

    /** Whether a process takes part. */
    public enum State {
        NEW,
        /** It looks for a point at which to begin. Subscribers are given nothing yet. */
        JOINING,
        /** It takes part. */
        JOINED,
        /** It has missed messages that others no longer keep, and goes on where another process is. */
        RESYNCING,
        CLOSED
    }

    /**
     * Another process.
     *
     * @param waitedFor whether messages are kept for it; not if it was silent, or behind, for too long
     * @param undelivered how many messages of this process its subscribers were not given yet
     * @param unhandled how many messages of this process it has not handled yet
     */
    public record MemberProgress(
            ProcessId process, boolean linked, boolean waitedFor, long undelivered, long unhandled) {}

    /**
     * A subscriber of this process.
     *
     * @param running messages that it handles, or is to be given again
     * @param attempt the highest attempt of those; 0 if it handles none
     */
    public record SubscriberProgress(String name, String topic, int waiting, int running, int attempt) {}

    /**
     * A message that came too early. The oldest one of each sender comes first.
     *
     * @param since how long the messages of its sender have waited
     */
    public record HeldBack(MessageId id, MessageId waitsFor, Duration since) {}
}
