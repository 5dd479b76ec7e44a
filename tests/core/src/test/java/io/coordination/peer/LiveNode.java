package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.time.HybridClock;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A real {@link PeerNode} together with its environment: the caller that makes requests, and the messages that the node
 * has sent. A tenure is one continuous period of holding the lease.
 */
final class LiveNode {

    private static final Resource SEAT = Resource.named("seat");

    private final String name;
    private final boolean isVoter;
    private final ExplorationBounds bounds;
    private final EnvelopeTable envelopes;
    private final PeerGroup group;
    private final PeerTimes times;
    private final List<Envelope> sentEnvelopes = new ArrayList<>();
    private HybridClock clock = new HybridClock();
    private PeerNode node;
    private @Nullable Ticket ticket;
    private boolean isWoken;
    private int requestCount;
    private int sendCount;
    private int crashCount;

    LiveNode(String name, ExplorationBounds bounds, EnvelopeTable envelopes) {
        this.name = name;
        this.isVoter = ExplorationBounds.VOTERS.contains(name);
        this.bounds = bounds;
        this.envelopes = envelopes;
        this.group = bounds.group();
        this.times = bounds.times();
        // Start early enough that the voters have already joined
        node = start(Recovery.Mode.WAIT, -bounds.leaseTicks() - 1);
        node.tick(ExplorationBounds.at(0));
        sentEnvelopes.clear();
    }

    private PeerNode start(Recovery.Mode recoveryMode, int tick) {
        ProcessId self = process();
        PeerContext context = PeerContext.of(self, group, times, (to, incarnation, message) -> {
            // Drop release confirmations, because no grant depends on them. PeerSimulation tests their delivery under
            // faults.
            if (!(message instanceof PeerMessage.OfVoter response && response.confirmsFree())) {
                sentEnvelopes.add(new Envelope(
                        self,
                        to,
                        incarnation,
                        envelopes.fingerprint(),
                        EnvelopeTable.withoutIrrelevantFields(message)));
            }
        });
        return new PeerNode(
                context,
                clock,
                recoveryMode,
                Ceiling.unbounded(),
                resource -> isWoken = true,
                ExplorationBounds.at(tick));
    }

    private ProcessId process() {
        return new ProcessId(name, 1 + crashCount);
    }

    /** Applies an event, and returns whether it is possible within the bounds. */
    boolean apply(int event, int tick) {
        int before = sentEnvelopes.size();
        if (!tryApply(event, tick)) {
            return false;
        }
        if (isWoken) {
            // A woken caller retries immediately
            isWoken = false;
            Ticket currentTicket = ticket;
            if (currentTicket != null && node.requester().claims.get(SEAT) != null) {
                node.acquire(request(currentTicket, tick), response -> {}, ExplorationBounds.at(tick));
            }
        }
        if (!isVoter && sentEnvelopes.size() > before) {
            sendCount++;
        }
        return sendCount <= bounds.sends();
    }

    private boolean tryApply(int event, int tick) {
        Claim claim = node.requester().claims.get(SEAT);
        Ticket currentTicket = ticket;
        if (event >= 0) {
            node.receive(envelopes.get(event), ExplorationBounds.at(tick));
        } else if (event == LocalStates.TICK) {
            node.tick(ExplorationBounds.at(tick));
        } else if (event == LocalStates.ACQUIRE && !isVoter && claim == null && requestCount < bounds.requests()) {
            requestCount++;
            currentTicket = new Ticket(clock.next(ExplorationBounds.at(tick).micros()), process());
            ticket = currentTicket;
            node.acquire(request(currentTicket, tick), response -> {}, ExplorationBounds.at(tick));
        } else if (event == LocalStates.RELEASE && claim != null && currentTicket != null) {
            node.release(SEAT, currentTicket, null, () -> {}, ExplorationBounds.at(tick));
        } else if (event == LocalStates.RENEW && claim != null && currentTicket != null && claim.isHeld()) {
            node.renew(request(currentTicket, tick), response -> {}, ExplorationBounds.at(tick));
        } else if (event == LocalStates.RESTART && isVoter && crashCount < bounds.crashes()) {
            crashCount++;
            clock = new HybridClock();
            node = start(bounds.recoveryMode(), tick);
        } else {
            return false;
        }
        return true;
    }

    private LeaseRequest request(Ticket currentTicket, int tick) {
        return new LeaseRequest(
                SEAT,
                currentTicket,
                group.longestGrant(),
                new Holder(currentTicket.owner(), "explore"),
                ExplorationBounds.at(tick));
    }

    StateDigest.Value digest() {
        return new StateDigest()
                .add(node)
                .add(clock)
                .add(requestCount)
                .add(sendCount)
                .add(crashCount)
                .value();
    }

    // ---- Observable state

    boolean hasJoined() {
        return node.isRecovered();
    }

    boolean hasRestarted() {
        return crashCount > 0;
    }

    /** Returns a bit for each tick at which the node holds the lease unless another event occurs. */
    long heldAtTicks() {
        Claim claim = node.requester().claims.get(SEAT);
        long heldAtTicks = 0;
        for (int tick = 0; claim != null && tick <= bounds.ticks(); tick++) {
            heldAtTicks |= PeerInternals.isHeld(claim, ExplorationBounds.at(tick)) ? 1L << tick : 0;
        }
        return heldAtTicks;
    }

    long tokenBase() {
        Claim claim = node.requester().claims.get(SEAT);
        return claim == null ? 0 : claim.tokenBase;
    }

    long tenure() {
        Claim claim = node.requester().claims.get(SEAT);
        return claim == null || !claim.isHeld() ? 0 : claim.ticket.micros();
    }

    /** Returns the messages that the node has sent since the last call. */
    int[] takeSent() {
        int[] numbers = sentEnvelopes.stream()
                .mapToInt(envelopes::intern)
                .sorted()
                .distinct()
                .toArray();
        sentEnvelopes.clear();
        return numbers;
    }
}
