package io.coordination.peer;

import io.coordination.Internal;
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
import io.coordination.runtime.internal.Mutex;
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
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store in which a majority of voters grants leases. It represents one process of the group, including its vote if it
 * is a voter. Messages are sent to a network and arrive through {@link #receive}; they may be lost, delayed, duplicated
 * or reordered. Thread-safe and non-blocking. The steps of the state machine run one at a time. Replies, wake-up
 * notifications and messages are sent after each step, in order.
 *
 * @hidden
 */
@Internal
public final class PeerLeaseStore implements LeaseStore, WakeUps, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.peer");

    private final ProcessId self;
    private final PeerGroup group;
    private final long fingerprint;
    private final TimeSource time;
    private final Alarm alarm;
    private final Predicate<Envelope> network;
    private final List<Consumer<? super Resource>> listeners = new CopyOnWriteArrayList<>();
    private final Mutex lock = new Mutex();
    private final PeerNode node;

    /** The messages that a step sends to this instance itself. They are received before the step ends. */
    private final Queue<Envelope> loopbackMessages = new ArrayDeque<>();

    private final EffectQueue effects = new EffectQueue();
    private boolean closed;

    PeerLeaseStore(PeerLeaseStoreBuilder builder) {
        this.self = builder.self;
        this.group = builder.group;
        this.fingerprint = group.fingerprint();
        this.time = builder.time;
        this.alarm = new Alarm(builder.scheduler, this::onAlarm);
        this.network = builder.network;

        PeerContext context = PeerContext.of(self, group, builder.times, this::send);
        this.node = new PeerNode(
                context,
                builder.clock,
                builder.recoveryMode(),
                createCeiling(builder.tokenCeiling),
                resource -> effects.add(() -> listeners.forEach(listener -> listener.accept(resource))),
                time.now());
    }

    /**
     * Starts reading the state of the other voters. Call it once the network can accept messages. A voter grants
     * nothing until it has read the leases known to the other voters, or has waited until all its earlier grants have
     * expired.
     */
    public void start() {
        step(node::tick);
    }

    @Override
    public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
        if (!step(now -> node.acquire(request, response -> effects.add(() -> reply.accept(response)), now))) {
            reply.accept(new AcquireAnswer.Unknown(closedException(request.resource())));
        }
    }

    @Override
    public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
        if (!step(now -> node.renew(request, response -> effects.add(() -> reply.accept(response)), now))) {
            reply.accept(new RenewAnswer.Unknown(closedException(request.resource())));
        }
    }

    /**
     * Responds when a majority of the voters has confirmed the release, when no majority can confirm it, or after 800
     * ms. The response is always {@code Released}. A retry would not help, because a voter that missed the release
     * queries this process as soon as another process requests the resource.
     */
    @Override
    public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
        Runnable released = () -> reply.accept(new ReleaseAnswer.Released());
        if (!step(now -> node.release(resource, ticket, null, () -> effects.add(released), now))) {
            released.run();
        }
    }

    /** Returns whether the resource seems free according to this process's own voter, which sees every request. */
    @Override
    public boolean isProbablyFree(Resource resource) {
        return lock.call(() -> node.seemsFree(resource, time.now()));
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

    /** Receives a message from another process, or from this one. */
    public void receive(Envelope envelope) {
        step(now -> node.receive(envelope, now));
    }

    public PeerState state() {
        return lock.call(node::state);
    }

    /** {@return the reasons that voters give for rejecting this process, by node id; empty if there are none} */
    public Map<String, String> refusals() {
        return lock.call(node::refusals);
    }

    /** {@return the number of resources that this process has requested or holds} */
    public int claims() {
        return lock.call(() -> node.requester().size());
    }

    /**
     * {@return the number of resources that this voter tracks; zero if this process is not a voter} The limit is
     * 1,000,000; requests for further resources are rejected.
     */
    public int records() {
        return lock.call(() -> {
            Voter voter = node.voter();
            return voter == null ? 0 : voter.size();
        });
    }

    /** Stops sending messages. The leases of this process are left to expire. */
    @Override
    public void close() {
        step(now -> {
            closed = true;
            node.requester().confirmations.finishAll();
        });
        alarm.close();
    }

    // ---- serialized steps

    /** Returns whether the step ran. A closed store runs no steps. */
    private boolean step(Consumer<Moment> step) {
        long deadline;
        lock.lock();
        try {
            if (closed) {
                return false;
            }
            step.accept(time.now());
            for (Envelope local = loopbackMessages.poll(); local != null; local = loopbackMessages.poll()) {
                node.receive(local, time.now());
            }
            deadline = node.nextDeadline();
        } finally {
            lock.unlock();
        }
        effects.run();
        alarm.ringNoLaterThan(deadline);
        return true;
    }

    private long onAlarm() {
        step(node::tick);
        return Alarm.NEVER;
    }

    private static NoMajorityException closedException(Resource resource) {
        return NoMajorityException.requestNotAllowed(resource, "it is shutting down.");
    }

    private void send(String to, long incarnation, PeerMessage message) {
        Envelope envelope = new Envelope(self, to, incarnation, fingerprint, message);
        if (to.equals(self.nodeId())) {
            loopbackMessages.add(envelope);
        } else {
            effects.add(() -> transmit(envelope));
        }
    }

    private void transmit(Envelope envelope) {
        if (!network.test(envelope) && envelope.message() instanceof Free free) {
            step(now -> node.requester().confirmations.onSendFailed(envelope.to(), free.stamp()));
        }
    }

    // ---- the data directory

    /**
     * Creates the token ceiling. It is raised in small steps, because a restart must not raise the fencing token bases
     * by more than the allowed clock difference.
     */
    private Ceiling createCeiling(@Nullable TokenCeiling tokenCeiling) {
        if (tokenCeiling == null) {
            return Ceiling.unbounded();
        }
        long headroom = Math.max(2, group.maxClockDifference().toNanos() / 4_000);
        return new Ceiling(tokenCeiling.stored(), headroom, bound -> effects.add(() -> raise(tokenCeiling, bound)));
    }

    private void raise(TokenCeiling tokenCeiling, long bound) {
        CompletionStage<?> stored;
        try {
            stored = tokenCeiling.raise(bound);
        } catch (RuntimeException failure) {
            stored = CompletableFuture.failedFuture(failure);
        }
        var unused = stored.whenComplete((done, failure) -> step(now -> {
            if (failure == null) {
                node.onCeilingRaised(bound, now);
            } else if (node.onCeilingRaiseFailed(String.valueOf(failure.getMessage()), now)) {
                log.warn(
                        "The token ceiling cannot be stored: this voter grants no token above"
                                + " the previous ceiling.",
                        failure);
            }
        }));
    }
}
