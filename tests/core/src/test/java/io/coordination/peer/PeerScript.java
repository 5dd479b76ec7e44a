package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.peer.PeerWalkSetting.Feature;
import io.coordination.time.HybridClock;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Peers that a test controls one message at a time. Time is measured in ticks of one millisecond. All processes share
 * the same monotonic clock, and each has its own configurable wall clock.
 */
final class PeerScript {

    static final Resource SEAT = Resource.named("seat");

    private final PeerWalkSetting setting;
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final List<Envelope> messages = new ArrayList<>();
    private long tick = 1_000_000;
    private long lastToken;
    private boolean tokenDecreased;

    PeerScript(PeerWalkSetting setting) {
        this.setting = setting;
        setting.nodes().forEach(node -> members.put(node, new Member(node)));
        members.values().forEach(member -> member.start(setting.mode()));
    }

    // ---- events

    /** Lets all voters recover by waiting, and drops the messages that they sent in the meantime. */
    PeerScript recoverAllVoters() {
        advance(Math.max(setting.leaseTicks(), setting.clockTicks()) + 1);
        members.values().forEach(Member::tick);
        messages.clear();
        return this;
    }

    void advance(int ticks) {
        tick += ticks;
    }

    void tick(String node) {
        member(node).tick();
    }

    /** Sets the number of ticks by which the instance's wall clock is ahead. */
    void setClockAhead(String node, int ticks) {
        member(node).clockSkewTicks = ticks;
    }

    void restart(String node) {
        restart(node, setting.mode());
    }

    /**
     * Restarts the instance with the given recovery mode and voters. If no voters are given, it keeps its previous
     * list.
     */
    void restart(String node, Recovery.Mode mode, String... voters) {
        messages.removeIf(message -> message.to().equals(node) && message.incarnation() != Envelope.ANY);
        Member member = member(node);
        member.group = voters.length == 0 ? member.group : setting.group(List.of(voters));
        member.start(mode);
    }

    /** Restarts the instance with a new list of voters, as in a rolling update that changes the list. */
    void rollOut(String node, String... voters) {
        restart(node, Recovery.modeAfterVoterChange(), voters);
    }

    /** Completes the instance's pending writes to its data directory. */
    void flushDisk(String node) {
        Member member = member(node);
        WalkDisk disk = member.disk;
        if (disk != null) {
            disk.flush().forEach(bound -> member.node().onCeilingRaised(bound, member.now()));
        }
    }

    void acquire(String node) {
        acquire(node, setting.leaseTicks());
    }

    void acquire(String node, int leaseTicks) {
        member(node).acquire(leaseTicks);
    }

    void renew(String node) {
        member(node).renew();
    }

    void release(String node) {
        member(node).release(null);
    }

    /**
     * Releases the lease to a named successor.
     *
     * @param next the node id that should get the lease next
     */
    void release(String node, String next) {
        member(node).release(next);
    }

    /** Delivers the oldest message of this kind on this link. */
    void deliver(String from, String to, Class<? extends PeerMessage> messageType) {
        Envelope envelope = takeMessage(from, to, messageType);
        member(to).receive(envelope);
    }

    /** Delivers the newest message on this link ahead of the others. */
    void deliverNewest(String from, String to) {
        for (int i = messages.size() - 1; i >= 0; i--) {
            Envelope envelope = messages.get(i);
            if (envelope.from().nodeId().equals(from) && envelope.to().equals(to)) {
                messages.remove(i);
                member(to).receive(envelope);
                return;
            }
        }
        throw new AssertionError("no message from " + from + " to " + to);
    }

    /** Delivers a message, and keeps a duplicate for later delivery. */
    void deliverAndKeepDuplicate(String from, String to, Class<? extends PeerMessage> messageType) {
        Envelope envelope = takeMessage(from, to, messageType);
        messages.add(envelope);
        member(to).receive(envelope);
    }

    /** Delivers all messages on this link in both directions, until none remain. */
    void exchangeMessages(String first, String second) {
        for (int i = 0; i < messages.size(); i++) {
            Envelope envelope = messages.get(i);
            boolean isForward =
                    envelope.from().nodeId().equals(first) && envelope.to().equals(second);
            boolean isBackward =
                    envelope.from().nodeId().equals(second) && envelope.to().equals(first);
            if (isForward || isBackward) {
                messages.remove(i);
                member(envelope.to()).receive(envelope);
                i = -1;
            }
        }
    }

    /** Drops all messages in flight. */
    void dropAllMessages() {
        messages.clear();
    }

    void dropMessages(String from, String to) {
        messages.removeIf(
                message -> message.from().nodeId().equals(from) && message.to().equals(to));
    }

    // ---- observations

    List<String> holders() {
        return members.values().stream()
                .filter(Member::isHolding)
                .map(member -> member.name)
                .toList();
    }

    boolean isRecovered(String voter) {
        return member(voter).node().isRecovered();
    }

    boolean hasTokenDecreased() {
        return tokenDecreased;
    }

    private Envelope takeMessage(String from, String to, Class<? extends PeerMessage> messageType) {
        for (int i = 0; i < messages.size(); i++) {
            Envelope envelope = messages.get(i);
            if (envelope.from().nodeId().equals(from)
                    && envelope.to().equals(to)
                    && messageType.isInstance(envelope.message())) {
                return messages.remove(i);
            }
        }
        throw new AssertionError(
                "no " + messageType.getSimpleName() + " from " + from + " to " + to + " among " + messages);
    }

    private Member member(String node) {
        Member member = members.get(node);
        if (member == null) {
            throw new AssertionError("no node " + node);
        }
        return member;
    }

    private final class Member {

        final String name;
        private final @Nullable WalkDisk disk;
        private PeerGroup group = setting.group();
        private HybridClock clock = new HybridClock();
        private long incarnation;
        private long clockSkewTicks;
        private @Nullable PeerNode node;
        private @Nullable Claim lastSeenClaim;
        private @Nullable Ticket ticket;

        Member(String name) {
            this.name = name;
            this.disk = setting.has(Feature.DATA_DIRECTORIES) ? new WalkDisk() : null;
        }

        PeerNode node() {
            PeerNode running = node;
            if (running == null) {
                throw new AssertionError(name + " is not running");
            }
            return running;
        }

        Moment now() {
            return new Moment(tick * PeerWalk.NANOS_PER_TICK, (tick + clockSkewTicks) * 1_000);
        }

        void start(Recovery.Mode mode) {
            if (disk != null) {
                disk.crash();
            }
            incarnation++;
            clock = new HybridClock();
            ProcessId self = new ProcessId(name, incarnation);
            node = new PeerNode(
                    PeerContext.of(
                            self,
                            group,
                            setting.times(),
                            (to, recipientIncarnation, message) -> messages.add(
                                    new Envelope(self, to, recipientIncarnation, group.fingerprint(), message))),
                    clock,
                    mode,
                    disk == null ? Ceiling.unbounded() : disk.ceiling(),
                    resource -> {},
                    now());
            node.tick(now());
        }

        void tick() {
            node().tick(now());
            trackToken();
        }

        void receive(Envelope envelope) {
            node().receive(envelope, now());
            trackToken();
        }

        void acquire(int leaseTicks) {
            ticket = new Ticket(clock.next(now().micros()), new ProcessId(name, incarnation));
            node().acquire(request(ticket, leaseTicks), answer -> {}, now());
        }

        void renew() {
            node().renew(request(ticket(), setting.leaseTicks()), answer -> {}, now());
        }

        void release(@Nullable String next) {
            node().release(SEAT, ticket(), next, () -> {}, now());
        }

        boolean isHolding() {
            Claim claim = node().requester().claims.get(SEAT);
            return claim != null && PeerInternals.isHeld(claim, now());
        }

        private Ticket ticket() {
            Ticket current = ticket;
            if (current == null) {
                throw new AssertionError(name + " has not requested a lease");
            }
            return current;
        }

        // Claims are compared by identity
        private void trackToken() {
            Claim claim = node().requester().claims.get(SEAT);
            if (claim != null && claim != lastSeenClaim && PeerInternals.isHeld(claim, now())) {
                lastSeenClaim = claim;
                tokenDecreased |= claim.tokenBase <= lastToken;
                lastToken = claim.tokenBase;
            }
        }

        private LeaseRequest request(Ticket requestTicket, int leaseTicks) {
            return new LeaseRequest(
                    SEAT,
                    requestTicket,
                    Duration.ofNanos(leaseTicks * PeerWalk.NANOS_PER_TICK),
                    new Holder(requestTicket.owner(), "script"),
                    now());
        }
    }
}
