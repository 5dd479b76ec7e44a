package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.causal.SyncMessage.Range;
import io.coordination.time.Alarm;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one sender, and how far this process is with them. Each count is the number of the last such message. Always
 * {@code forgotten <= handled <= delivered <= known}.
 */
final class SenderLog {

    final ProcessId sender;

    /** The sender in vector clocks. */
    final String name;

    /** When missing messages are asked for, and how often that was done in vain. */
    long askAt = Alarm.NEVER;

    int asked;

    /** Since when no linked process has a link to the sender; {@link Alarm#NEVER} if one has. */
    long goneSince = Alarm.NEVER;

    /** Whether the sender has said that it leaves. Digests of others may still name it as linked. */
    boolean hasSaidGoodbye;

    /** Since when the next message, or one before it, is missing. */
    long stuckSince = Alarm.NEVER;

    /** The last message for which the sender waits for a confirmation. */
    long urgent;

    /** How many messages were handled since the last digest to all. */
    int untold;

    /** The process that had handled the fewest messages at the last look. */
    @Nullable
    RemoteProcess slowest;

    /** See {@link KnownProcesses#reachesAll}: the count of changes when it was last true. */
    long reachedAllAt = -1;

    /** The sender at the last look. It is not waited for if it has left since. */
    @Nullable
    RemoteProcess remote;

    private final MessageBuffer messages = new MessageBuffer();
    private long forgotten;
    private long trimmed;
    private long handled;
    private long delivered;
    private long known;
    private long unhandledBytes;
    private long bytes;
    private VectorClock clock = VectorClock.empty();

    SenderLog(ProcessId sender) {
        this.sender = sender;
        this.name = sender.toString();
    }

    /** Handled by everybody, and not kept. */
    long forgotten() {
        return forgotten;
    }

    /** Not kept. */
    long gone() {
        return Math.max(forgotten, trimmed);
    }

    long handled() {
        return handled;
    }

    long delivered() {
        return delivered;
    }

    /** Published, as far as this process knows. */
    long known() {
        return known;
    }

    /** The clock of the message that was delivered last. */
    VectorClock clock() {
        return clock;
    }

    long bytes() {
        return bytes;
    }

    long unhandledBytes() {
        return unhandledBytes;
    }

    /** Messages that have come and were not delivered. */
    List<Published> early() {
        return messages.all(number -> number > delivered);
    }

    boolean has(long number) {
        return messages.get(number) != null;
    }

    @Nullable
    Published get(long number) {
        return messages.get(number);
    }

    /** The message to be delivered next; null if it has not come. */
    @Nullable
    Published next() {
        return messages.get(delivered + 1);
    }

    void add(Published message) {
        messages.add(message);
        int size = message.payload().length();
        bytes += size;
        unhandledBytes += size;
        learn(message.id().number());
        if (message.guarantee() != Guarantee.ACCEPTED) {
            urgent = Math.max(urgent, message.id().number());
        }
    }

    void learn(long number) {
        known = Math.max(known, number);
    }

    void deliver(VectorClock itsClock) {
        delivered++;
        clock = itsClock;
        stuckSince = Alarm.NEVER;
    }

    void include(String member, long number) {
        clock = clock.with(member, Math.max(number, clock.get(member)));
    }

    void without(String member) {
        clock = clock.without(member);
    }

    void handle(long number) {
        while (handled < number) {
            Published message = messages.get(++handled);
            if (message != null) {
                unhandledBytes -= message.payload().length();
            }
        }
    }

    void forget(long number) {
        while (forgotten < number) {
            remove(++forgotten);
        }
    }

    /** Removes the oldest handled messages until so many bytes are left. Their sender keeps them until everybody has handled them. */
    void trim(long most) {
        trimmed = gone();
        while (bytes > most && trimmed < handled) {
            remove(++trimmed);
        }
    }

    /** Messages up to this one are not delivered any more. */
    void beginAfter(long number) {
        learn(number);
        drop(messages.all(each -> each <= number));
        forgotten = Math.max(forgotten, number);
        handled = Math.max(handled, number);
        delivered = Math.max(delivered, number);
    }

    /** The next message is lost: later ones are dropped too. */
    void dropEarly() {
        drop(early());
        known = delivered;
    }

    private void drop(List<Published> dropped) {
        for (Published message : dropped) {
            if (message.id().number() > handled) {
                unhandledBytes -= message.payload().length();
            }
            remove(message.id().number());
        }
    }

    private void remove(long number) {
        Published message = messages.remove(number);
        if (message != null) {
            bytes -= message.payload().length();
        }
    }

    /** The messages from the next one up to {@code last} that have not come. */
    List<Range> missing(long last, int mostRanges, int mostMessages) {
        List<Range> ranges = new ArrayList<>();
        int left = mostMessages;
        for (long number = delivered + 1; number <= last && left > 0 && ranges.size() < mostRanges; number++) {
            if (!has(number)) {
                long first = number;
                while (number < last && !has(number + 1) && --left > 0) {
                    number++;
                }
                ranges.add(new Range(first, number));
            }
        }
        return ranges;
    }
}
