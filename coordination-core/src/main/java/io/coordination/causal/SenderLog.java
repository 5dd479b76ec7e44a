package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.causal.SyncMessage.Range;
import io.coordination.time.Alarm;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one sender and this process's progress with them. Each counter holds the number of the last message
 * in that state. Invariant: {@code forgotten <= handled <= delivered <= known}.
 */
final class SenderLog {

    final ProcessId sender;

    /** The sender's name in vector clocks. */
    final String name;

    /** The time of the next request for missing messages. */
    long nextRequestAt = Alarm.NEVER;

    int requestAttempts;

    /**
     * The time since which no linked process has had a link to the sender, or {@link Alarm#NEVER} if one has a link.
     */
    long goneSince = Alarm.NEVER;

    /**
     * Whether the sender has announced that it is leaving. The digests of other processes may still list it as linked.
     */
    boolean hasSentGoodbye;

    /** The time since which the next message, or one that it depends on, has been missing. */
    long stuckSince = Alarm.NEVER;

    /** The last message for which the sender awaits a confirmation. */
    long lastAwaitingConfirmation;

    /** The number of messages handled since the last digest was sent to all processes. */
    int unreportedCount;

    /** The process that had handled the fewest messages at the last check. */
    @Nullable
    RemoteProcess slowest;

    /** The value of the link change counter when {@link KnownProcesses#isLinkedToAll} last returned true. */
    long linkedToAllAt = -1;

    private final MessageBuffer messages = new MessageBuffer();
    private long forgotten;
    private long trimmed;
    private long handled;
    private long delivered;
    private long known;
    private long unhandledBytes;
    private long retainedBytes;
    private VectorClock clock = VectorClock.empty();

    SenderLog(ProcessId sender) {
        this.sender = sender;
        this.name = sender.toString();
    }

    /** The last message that all processes have handled and that is no longer retained. */
    long forgotten() {
        return forgotten;
    }

    /** The last message that is no longer retained. */
    long discarded() {
        return Math.max(forgotten, trimmed);
    }

    long handled() {
        return handled;
    }

    long delivered() {
        return delivered;
    }

    /** The last message known to have been published. */
    long known() {
        return known;
    }

    /** The clock of the last delivered message. */
    VectorClock clock() {
        return clock;
    }

    long retainedBytes() {
        return retainedBytes;
    }

    long unhandledBytes() {
        return unhandledBytes;
    }

    /** Returns the messages that were received but not yet delivered. */
    List<Published> undelivered() {
        return messages.findAll(number -> number > delivered);
    }

    boolean contains(long number) {
        return messages.get(number) != null;
    }

    @Nullable
    Published get(long number) {
        return messages.get(number);
    }

    /** Returns the next message to deliver, or null if it has not arrived. */
    @Nullable
    Published next() {
        return messages.get(delivered + 1);
    }

    void add(Published message) {
        messages.add(message);
        int size = message.bytes();
        retainedBytes += size;
        unhandledBytes += size;
        advanceKnown(message.id().number());
        if (message.guarantee() != Guarantee.ACCEPTED) {
            lastAwaitingConfirmation =
                    Math.max(lastAwaitingConfirmation, message.id().number());
        }
    }

    void advanceKnown(long number) {
        known = Math.max(known, number);
    }

    void markNextDelivered(VectorClock messageClock) {
        delivered++;
        clock = messageClock;
        stuckSince = Alarm.NEVER;
    }

    void includeInClock(String member, long number) {
        clock = clock.with(member, Math.max(number, clock.get(member)));
    }

    void removeFromClock(String member) {
        clock = clock.without(member);
    }

    void markHandledThrough(long number) {
        while (handled < number) {
            Published message = messages.get(++handled);
            if (message != null) {
                unhandledBytes -= message.bytes();
            }
        }
    }

    void forgetThrough(long number) {
        while (forgotten < number) {
            remove(++forgotten);
        }
    }

    /**
     * Removes the oldest handled messages until at most the given number of bytes remain. Their sender retains them
     * until all processes have handled them.
     */
    void trim(long maxBytes) {
        trimmed = discarded();
        while (retainedBytes > maxBytes && trimmed < handled) {
            remove(++trimmed);
        }
    }

    /** Skips all messages up to the given number. */
    void skipThrough(long number) {
        advanceKnown(number);
        drop(messages.findAll(candidate -> candidate <= number));
        forgotten = Math.max(forgotten, number);
        handled = Math.max(handled, number);
        delivered = Math.max(delivered, number);
    }

    /** Drops all undelivered messages, because the next message is lost. */
    void dropUndelivered() {
        drop(undelivered());
        known = delivered;
    }

    private void drop(List<Published> dropped) {
        for (Published message : dropped) {
            if (message.id().number() > handled) {
                unhandledBytes -= message.bytes();
            }
            remove(message.id().number());
        }
    }

    private void remove(long number) {
        Published message = messages.remove(number);
        if (message != null) {
            retainedBytes -= message.bytes();
        }
    }

    /** Returns the ranges of messages up to {@code last} that have not arrived. */
    List<Range> findMissingRanges(long last, int maxRanges, int maxMessages) {
        List<Range> ranges = new ArrayList<>();
        int remaining = maxMessages;
        for (long number = delivered + 1; number <= last && remaining > 0 && ranges.size() < maxRanges; number++) {
            if (!contains(number)) {
                long first = number;
                while (number < last && !contains(number + 1) && --remaining > 0) {
                    number++;
                }
                ranges.add(new Range(first, number));
            }
        }
        return ranges;
    }
}
