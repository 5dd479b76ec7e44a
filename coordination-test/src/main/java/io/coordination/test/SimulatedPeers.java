package io.coordination.test;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.lock.WakeUps;
import io.coordination.peer.Envelope;
import io.coordination.peer.PeerGroup;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.peer.PeerLeaseStoreBuilder;
import io.coordination.time.Moment;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Three voters, plus one worker for each requesting process, running in virtual time on a network without delay. A
 * message to an instance that is not running is lost. Thread-safe.
 */
public final class SimulatedPeers implements StoreUnderTest, LeaseStore, WakeUps {

    private static final List<String> VOTERS = List.of("voter-1", "voter-2", "voter-3");

    private final VirtualTime time = new VirtualTime();
    private final Map<String, PeerLeaseStore> peerStores = new ConcurrentHashMap<>();
    private final List<Consumer<? super Resource>> listeners = new CopyOnWriteArrayList<>();
    private final PeerGroup group;

    /** Starts voters that grant leases of at most the given duration. */
    public SimulatedPeers(Duration maxGrant) {
        group = new PeerGroup(VOTERS, maxGrant, Duration.ofSeconds(1), true);
        // Only the clients' machine is suspended; the voters run on other machines
        for (String voter : VOTERS) {
            peerStores.put(voter, createPeerStore(new ProcessId(voter, 1), () -> {
                Moment now = time.now();
                return new Moment(now.nanos(), 1_700_000_000_000_000L + now.nanos() / 1_000);
            }));
        }
        peerStores.values().forEach(PeerLeaseStore::start);
        time.advance(maxGrant.multipliedBy(2));
    }

    /** Stops one voter, as if it had crashed. */
    public void stopVoter(int index) {
        PeerLeaseStore stopped = peerStores.remove(VOTERS.get(index));
        if (stopped != null) {
            stopped.close();
        }
    }

    @Override
    public LeaseStore store() {
        return this;
    }

    @Override
    public @Nullable WakeUps wakeUps() {
        return this;
    }

    @Override
    public TimeSource time() {
        return time;
    }

    @Override
    public Scheduler scheduler() {
        return time;
    }

    @Override
    public void pass(Duration duration) {
        time.advance(duration);
    }

    /**
     * Returns 100 ms, because a voter excludes other processes slightly longer than the holder relies on the lease, to
     * allow for clocks that run at different rates.
     */
    @Override
    public Duration slack() {
        return Duration.ofMillis(100);
    }

    // ---- Delegation to the worker of each process

    @Override
    public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
        getOrCreateWorker(request.ticket()).acquire(request, reply);
    }

    @Override
    public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
        getOrCreateWorker(request.ticket()).renew(request, reply);
    }

    @Override
    public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
        getOrCreateWorker(ticket).release(resource, ticket, reply);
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

    private PeerLeaseStore getOrCreateWorker(Ticket ticket) {
        return peerStores.computeIfAbsent(ticket.owner().nodeId(), node -> createPeerStore(ticket.owner(), time));
    }

    private PeerLeaseStore createPeerStore(ProcessId process, TimeSource timeSource) {
        PeerLeaseStore peerStore = new PeerLeaseStoreBuilder(process, group, timeSource, time, this::deliver).build();
        peerStore.subscribe(resource -> listeners.forEach(listener -> listener.accept(resource)));
        return peerStore;
    }

    private void deliver(Envelope envelope) {
        PeerLeaseStore recipient = peerStores.get(envelope.to());
        if (recipient != null) {
            recipient.receive(envelope);
        }
    }
}
