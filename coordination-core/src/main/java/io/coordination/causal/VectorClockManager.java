package io.coordination.causal;

import io.coordination.causal.Reception.Buffered;
import io.coordination.causal.Reception.Deliverable;
import io.coordination.causal.Reception.Duplicate;
import io.coordination.causal.Reception.Refused;
import io.coordination.causal.Reception.Why;
import io.coordination.runtime.internal.Bounds;
import io.coordination.runtime.internal.Mutex;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The vector clock of one member of a group in which every message is sent to all other members. It stamps local
 * messages, and holds back messages from other members until all messages that happened before them have arrived. It
 * does not send or retransmit anything itself.
 *
 * <p>Thread-safe.
 */
public final class VectorClockManager<M> {

    /** The default capacity, that is, the maximum number of messages that are held back. */
    public static final int USUAL_ROOM = 1_024;

    private static final int MAX_MEMBERS = 1_024;

    private final String self;
    private final int capacity;
    private final boolean addsUnknownMembers;
    private final Mutex lock = new Mutex();
    private final CausalOrder<String> order = new CausalOrder<>();

    /** The held-back messages, by member and then by number. */
    private final Map<String, Map<Long, Stamped<M>>> buffered = new HashMap<>();

    /** The members that have left. Late messages may still refer to them. */
    private final Set<String> departed = new HashSet<>();

    private VectorClock clock;
    private int size;

    /**
     * Creates a manager that adds each member when a message first names it, up to 1,024 members. It holds back at most
     * {@value #USUAL_ROOM} messages.
     */
    public VectorClockManager(String self) {
        this(self, List.of(), USUAL_ROOM, true);
    }

    /**
     * Creates a manager that holds back at most {@value #USUAL_ROOM} messages. The members may or may not contain
     * {@code self}.
     */
    public VectorClockManager(String self, Collection<String> members) {
        this(self, members, USUAL_ROOM);
    }

    /** Creates a manager that holds back at most the given number of messages. */
    public VectorClockManager(String self, Collection<String> members, int capacity) {
        this(self, members, capacity, false);
    }

    private VectorClockManager(String self, Collection<String> members, int capacity, boolean addsUnknownMembers) {
        Bounds.requirePositive("The capacity", capacity);
        this.self = Objects.requireNonNull(self, "self");
        this.capacity = capacity;
        this.addsUnknownMembers = addsUnknownMembers;
        clock = VectorClock.among(members).with(self, 0);
        members.forEach(this::add);
        add(self);
    }

    /**
     * Adds a member, starting with its first message. Does nothing if the member is already known.
     *
     * @throws IllegalArgumentException if the member has been removed
     */
    public void add(String member) {
        Objects.requireNonNull(member, "member");
        lock.call(() -> {
            if (departed.contains(member)) {
                throw new IllegalArgumentException(
                        "\"" + member + "\" has left permanently. If it has returned, it must use a different name.");
            }
            return buffered.putIfAbsent(member, new HashMap<>());
        });
    }

    /**
     * Removes a member that has left permanently. Its held-back messages are dropped, and no message waits for it any
     * longer. Stamps still count its handled messages, because other members may receive them later.
     *
     * @return the messages that can now be handled
     */
    public List<M> remove(String member) {
        if (member.equals(self)) {
            throw new IllegalArgumentException("\"" + self + "\" is the local member and cannot be removed.");
        }
        return lock.call(() -> {
            Map<Long, Stamped<M>> dropped = buffered.remove(member);
            if (dropped == null) {
                return List.of();
            }
            departed.add(member);
            size -= dropped.size();
            Deliverer deliverer = new Deliverer();
            order.removeWaitingFor(member).forEach(waiting -> order.advance(waiting, deliverer));
            return deliverer.delivered;
        });
    }

    /** {@return this member's next message, to be sent to all other members} */
    public StampedMessage<M> createMessage(M payload) {
        // The other members would wait forever for a stamp that is not used
        Objects.requireNonNull(payload, "payload");
        return new StampedMessage<>(self, stamp(), payload);
    }

    /** Like {@link #receive}, for a message from another member's {@link #createMessage}. */
    public Reception<M> processMessage(StampedMessage<? extends M> message) {
        return receive(message.sender(), message.clock(), message.payload());
    }

    /** {@return the stamp for this member's next message, to be sent with it to all other members} */
    public VectorClock stamp() {
        return lock.call(() -> clock = clock.next(self));
    }

    /**
     * {@return the number of messages of each other member that were released for handling, and the number of local
     * messages stamped}
     */
    public VectorClock clock() {
        return lock.call(() -> clock);
    }

    /** {@return the number of messages being held back} */
    public int buffered() {
        return lock.call(() -> size);
    }

    /**
     * Receives a message from another member.
     *
     * @param stamp the sender's {@link #stamp}
     * @return the messages that can now be handled, or the reason why there are none
     */
    public Reception<M> receive(String sender, VectorClock stamp, M message) {
        Objects.requireNonNull(message, "message");
        return lock.call(() -> {
            if (addsUnknownMembers) {
                addMembersOf(stamp);
            }
            long number = stamp.get(sender);
            Why reason = refusalReason(sender, stamp, number);
            if (reason != null) {
                return new Refused<>(reason);
            }
            Map<Long, Stamped<M>> senderBuffer = getBuffer(sender);
            if (number <= clock.get(sender) || senderBuffer.containsKey(number)) {
                return new Duplicate<>();
            }
            boolean isNext = number == clock.get(sender) + 1;
            Buffered<M> missingDependency =
                    isNext ? missingDependency(sender, stamp) : new Buffered<>(sender, clock.get(sender) + 1);
            if (missingDependency != null && size >= capacity) {
                return new Refused<>(Why.NO_ROOM);
            }
            senderBuffer.put(number, new Stamped<>(stamp, message));
            size++;
            Deliverer deliverer = new Deliverer();
            order.advance(sender, deliverer);
            return missingDependency != null ? missingDependency : new Deliverable<>(deliverer.delivered);
        });
    }

    private void addMembersOf(VectorClock stamp) {
        List<String> unknown = stamp.entries().keySet().stream()
                .filter(member -> !buffered.containsKey(member) && !departed.contains(member))
                .toList();
        if (buffered.size() + unknown.size() <= MAX_MEMBERS) {
            unknown.forEach(member -> buffered.put(member, new HashMap<>()));
        }
    }

    private @Nullable Why refusalReason(String sender, VectorClock stamp, long number) {
        if (!buffered.containsKey(sender)) {
            return Why.UNKNOWN_MEMBER;
        }
        for (String member : stamp.entries().keySet()) {
            if (!buffered.containsKey(member) && !departed.contains(member)) {
                return Why.UNKNOWN_MEMBER;
            }
        }
        return number > 0 && stamp.get(self) <= clock.get(self) ? null : Why.IMPOSSIBLE;
    }

    /** Returns the message that the sender's next message is waiting for, or null if there is none. */
    private @Nullable Buffered<M> missingDependency(String sender, VectorClock stamp) {
        for (Map.Entry<String, Long> entry : stamp.entries().entrySet()) {
            String member = entry.getKey();
            if (!member.equals(sender) && entry.getValue() > clock.get(member) && buffered.containsKey(member)) {
                return new Buffered<>(member, entry.getValue());
            }
        }
        return null;
    }

    private Map<Long, Stamped<M>> getBuffer(String member) {
        return Objects.requireNonNull(buffered.get(member), member);
    }

    private record Stamped<M>(VectorClock stamp, M message) {}

    /** Removes the deliverable messages from the buffer. */
    private final class Deliverer implements CausalOrder.Senders<String> {

        private final List<M> delivered = new ArrayList<>();

        @Override
        public boolean hasNext(String sender) {
            Map<Long, Stamped<M>> senderBuffer = buffered.get(sender);
            return senderBuffer != null && senderBuffer.containsKey(clock.get(sender) + 1);
        }

        @Override
        public @Nullable String findBlockingSender(String sender) {
            Buffered<M> missingDependency =
                    missingDependency(sender, next(sender).stamp());
            return missingDependency == null ? null : missingDependency.member();
        }

        @Override
        public void deliver(String sender) {
            delivered.add(next(sender).message());
            clock = clock.next(sender);
            getBuffer(sender).remove(clock.get(sender));
            size--;
        }

        private Stamped<M> next(String sender) {
            return Objects.requireNonNull(getBuffer(sender).get(clock.get(sender) + 1), sender);
        }
    }
}
