package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.lock.WakeUps;
import io.coordination.peer.PeerMessage.Free;
import io.coordination.runtime.EffectQueue;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leases by a majority of voters: one process of the group, with its vote if it is a voter. Messages go to a network and come back through {@link
 * #receive}; they may be lost, late, doubled and reordered. Safe for any thread; no call blocks. Steps are taken one at a time. Replies, hints and
 * messages leave after the step, in order.
 */
public final class PeerLeaseStore implements LeaseStore, WakeUps, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.peer");

    private final ProcessId self;
    private final PeerGroup group;
    private final long fingerprint;
    private final TimeSource time;
    private final Alarm alarm;
    private final Predicate<Envelope> network;
    private final List<Consumer<? super Resource>> listeners = new CopyOnWriteArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final PeerNode node;

    /** Messages of a step to this node itself. It receives them before the step ends. */
    private final Queue<Envelope> toSelf = new ArrayDeque<>();

    private final EffectQueue effects = new EffectQueue();
    private boolean closed;

    PeerLeaseStore(PeerLeaseStoreBuilder from) {
        this.self = from.self;
        this.group = from.group;
        this.fingerprint = group.fingerprint();
        this.time = from.time;
        this.alarm = new Alarm(from.scheduler, this::ring);
        this.network = from.network;

        Membership member = Membership.of(self, group, from.times, this::send);
        this.node = new PeerNode(
                member,
                from.clock,
                from.way(),
                ceiling(from.tokenCeiling),
                resource -> effects.add(() -> listeners.forEach(listener -> listener.accept(resource))),
                time.now());
    }

    /**
     * Begins to read from the other voters. Call it when the network can take messages. A voter grants nothing until it has read what the others
     * know, or has waited until all its earlier grants have run out.
     */
    public void start() {
        step(node::tick);
    }

    @Override
    public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
        if (!step(now -> node.acquire(request, answer -> effects.add(() -> reply.accept(answer)), now))) {
            reply.accept(new AcquireAnswer.Unknown(closed(request.resource())));
        }
    }

    @Override
    public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
        if (!step(now -> node.renew(request, answer -> effects.add(() -> reply.accept(answer)), now))) {
            reply.accept(new RenewAnswer.Unknown(closed(request.resource())));
        }
    }

    /**
     * Answers when a majority of the voters has confirmed the release, when no majority can confirm it, or after 800 ms. The answer is always {@code
     * Released}. A repeat would not help: a voter that missed the release asks this process as soon as another one wants the resource.
     */
    @Override
    public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
        Runnable released = () -> reply.accept(new ReleaseAnswer.Released());
        if (!step(now -> node.release(resource, ticket, null, () -> effects.add(released), now))) {
            released.run();
        }
    }

    /** By the vote of this process, which hears of every request. */
    @Override
    public boolean seemsFree(Resource resource) {
        return locked(() -> node.seemsFree(resource, time.now()));
    }

    @Override
    public Duration longestLease() {
        return group.longestGrant();
    }

    @Override
    public Subscription subscribe(Consumer<? super Resource> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Receives a message of another process, or of this one. */
    public void receive(Envelope envelope) {
        step(now -> node.receive(envelope, now));
    }

    public PeerState state() {
        return locked(node::state);
    }

    /** {@return why voters do not listen to this process, in their own words, by node id; empty when all is well} */
    public Map<String, String> refusals() {
        return locked(node::refusals);
    }

    /** {@return how many resources this process wants or holds} */
    public int claims() {
        return locked(() -> node.requester().size());
    }

    /** {@return how many resources its vote has in mind; none without a vote} At most 1,000,000: further ones are refused. */
    public int records() {
        return locked(() -> {
            Voter voter = node.voter();
            return voter == null ? 0 : voter.size();
        });
    }

    /** Sends nothing any more. Its leases run out. */
    @Override
    public void close() {
        step(now -> {
            closed = true;
            node.requester().confirmations.finishAll();
        });
        alarm.close();
    }

    // ---- one step at a time

    /** Returns whether the step was taken; a store that is closed takes none. */
    private boolean step(Consumer<Moment> step) {
        long due;
        lock.lock();
        try {
            if (closed) {
                return false;
            }
            step.accept(time.now());
            for (Envelope own = toSelf.poll(); own != null; own = toSelf.poll()) {
                node.receive(own, time.now());
            }
            due = node.due();
        } finally {
            lock.unlock();
        }
        effects.run();
        alarm.ringNoLaterThan(due);
        return true;
    }

    private long ring() {
        step(node::tick);
        return Alarm.NEVER;
    }

    private <T> T locked(Supplier<T> look) {
        lock.lock();
        try {
            return look.get();
        } finally {
            lock.unlock();
        }
    }

    private static NoMajorityException closed(Resource resource) {
        return NoMajorityException.mayNotAsk(resource, "it is shutting down.");
    }

    private void send(String to, long incarnation, PeerMessage message) {
        Envelope envelope = new Envelope(self, to, incarnation, fingerprint, message);
        if (to.equals(self.nodeId())) {
            toSelf.add(envelope);
        } else {
            effects.add(() -> transmit(envelope));
        }
    }

    private void transmit(Envelope envelope) {
        if (!network.test(envelope) && envelope.message() instanceof Free free) {
            step(now -> node.requester().confirmations.notSent(envelope.to(), free.stamp()));
        }
    }

    // ---- the data directory

    /** Raised by little: a restart must not raise the bases by more than the allowed difference of clocks. */
    private Ceiling ceiling(@Nullable TokenCeiling kept) {
        if (kept == null) {
            return Ceiling.none();
        }
        long ahead = Math.max(2, group.maxClockDifference().toNanos() / 4_000);
        return new Ceiling(kept.stored(), ahead, bound -> effects.add(() -> raise(kept, bound)));
    }

    private void raise(TokenCeiling kept, long bound) {
        CompletionStage<?> stored;
        try {
            stored = kept.raise(bound);
        } catch (RuntimeException failure) {
            stored = CompletableFuture.failedFuture(failure);
        }
        var unused = stored.whenComplete((done, failure) -> {
            if (failure == null) {
                step(now -> node.ceilingRaised(bound, now));
            } else {
                step(now -> {
                    if (node.ceilingFailed(String.valueOf(failure.getMessage()), now)) {
                        log.warn(
                                "The token ceiling cannot be stored: this voter grants no token above the one before.",
                                failure);
                    }
                });
            }
        });
    }
}
