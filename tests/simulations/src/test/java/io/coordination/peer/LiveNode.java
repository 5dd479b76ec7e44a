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
 * has sent.
 */
final class LiveNode {

    private static final Resource SEAT = Resource.named("seat");

    private final String name;
    private final boolean isVoter;
    private final ExploreBounds bounds;
    private final Envelopes envelopes;
    private final PeerGroup group;
    private final PeerTimes times;
    private final List<Envelope> sent = new ArrayList<>();
    private HybridClock clock = new HybridClock();
    private PeerNode node;
    private @Nullable Ticket ticket;
    private boolean isWoken;
    private int requestCount;
    private int sendCount;
    private int crashes;

    LiveNode(String name, ExploreBounds bounds, Envelopes envelopes) {
        this.name = name;
        this.isVoter = ExploreBounds.VOTERS.contains(name);
        this.bounds = bounds;
        this.envelopes = envelopes;
        this.group = bounds.group();
        this.times = bounds.times();
        // Start early enough that the voters have already joined
        node = start(Recovery.Mode.WAIT, -bounds.leaseTicks() - 1);
        node.tick(ExploreBounds.at(0));
        sent.clear();
    }

    private PeerNode start(Recovery.Mode recoveryMode, int tick) {
        ProcessId self = process();
        PeerContext membership = PeerContext.of(self, group, times, (to, incarnation, message) -> {
            // Drop release confirmations, because no grant depends on them. PeerSimulation tests their delivery under
            // faults.
            if (!(message instanceof PeerMessage.OfVoter response && response.confirmsFree())) {
                sent.add(new Envelope(
                        self, to, incarnation, envelopes.fingerprint(), Envelopes.withoutIrrelevantFields(message)));
            }
        });
        return new PeerNode(
                membership, clock, recoveryMode, Ceiling.none(), resource -> isWoken = true, ExploreBounds.at(tick));
    }

    private ProcessId process() {
        return new ProcessId(name, 1 + crashes);
    }

    /** Applies an event, and returns whether it is possible within the bounds. */
    boolean apply(int event, int tick) {
        int before = sent.size();
        if (!tryApply(event, tick)) {
            return false;
        }
        if (isWoken) {
            // A woken caller retries immediately
            isWoken = false;
            Ticket currentTicket = ticket;
            if (currentTicket != null && node.requester().claim(SEAT) != null) {
                node.acquire(request(currentTicket, tick), response -> {}, ExploreBounds.at(tick));
            }
        }
        if (!isVoter && sent.size() > before) {
            sendCount++;
        }
        return sendCount <= bounds.sends();
    }

    private boolean tryApply(int event, int tick) {
        Claim claim = node.requester().claim(SEAT);
        Ticket currentTicket = ticket;
        if (event >= 0) {
            node.receive(envelopes.get(event), ExploreBounds.at(tick));
        } else if (event == LocalStates.TICK) {
            node.tick(ExploreBounds.at(tick));
        } else if (event == LocalStates.ACQUIRE && !isVoter && claim == null && requestCount < bounds.requests()) {
            requestCount++;
            currentTicket = new Ticket(clock.next(ExploreBounds.at(tick).micros()), process());
            ticket = currentTicket;
            node.acquire(request(currentTicket, tick), response -> {}, ExploreBounds.at(tick));
        } else if (event == LocalStates.RELEASE && claim != null && currentTicket != null) {
            node.release(SEAT, currentTicket, null, () -> {}, ExploreBounds.at(tick));
        } else if (event == LocalStates.RENEW && claim != null && currentTicket != null && claim.isHeld()) {
            node.renew(request(currentTicket, tick), response -> {}, ExploreBounds.at(tick));
        } else if (event == LocalStates.RESTART && isVoter && crashes < bounds.crashes()) {
            crashes++;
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
                ExploreBounds.at(tick));
    }

    Digest.Value digest() {
        return new Digest()
                .add(node)
                .add(clock)
                .add(requestCount)
                .add(sendCount)
                .add(crashes)
                .value();
    }

    // ---- Observable state

    boolean hasJoined() {
        return node.isRecovered();
    }

    boolean hasRestarted() {
        return crashes > 0;
    }

    /** Returns a bit for each tick at which the node holds the lease unless another event occurs. */
    long heldAt() {
        Claim claim = node.requester().claim(SEAT);
        long heldAt = 0;
        for (int at = 0; claim != null && at <= bounds.ticks(); at++) {
            heldAt |= PeerInternals.isHeld(claim, ExploreBounds.at(at)) ? 1L << at : 0;
        }
        return heldAt;
    }

    long base() {
        Claim claim = node.requester().claim(SEAT);
        return claim == null ? 0 : claim.base;
    }

    long tenure() {
        Claim claim = node.requester().claim(SEAT);
        return claim == null || !claim.isHeld() ? 0 : claim.ticket.micros();
    }

    /** Returns the messages that the node has sent since the last call. */
    int[] takeSent() {
        int[] numbers =
                sent.stream().mapToInt(envelopes::number).sorted().distinct().toArray();
        sent.clear();
        return numbers;
    }
}
