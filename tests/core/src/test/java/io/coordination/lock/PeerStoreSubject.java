package io.coordination.lock;

import io.coordination.ProcessId;
import io.coordination.peer.Envelope;
import io.coordination.peer.PeerGroup;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.peer.PeerLeaseStoreBuilder;
import io.coordination.peer.PeerMessage;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;

/**
 * The Lincheck subject for the peer lease store: one of three voters, whose store is called by several threads. The
 * other voters respond synchronously, and one of them reads this voter's state as a recovering voter would. Time stops
 * once all voters are ready.
 */
@Param(name = "ticket", gen = IntGen.class, conf = "0:2")
@Param(name = "resource", gen = IntGen.class, conf = "0:1")
public class PeerStoreSubject {

    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final ProcessId SELF = new ProcessId("a", 1);
    private static final List<Resource> RESOURCES = List.of(Resource.of("seat", "A-1"), Resource.of("seat", "A-2"));
    private static final List<Ticket> TICKETS =
            IntStream.range(0, 3).mapToObj(i -> new Ticket(i, SELF)).toList();

    private final VirtualTime time = new VirtualTime();
    private final PeerGroup group =
            new PeerGroup(List.of("a", "b", "c"), Duration.ofSeconds(10), Duration.ofSeconds(1), false);
    private final Map<String, PeerLeaseStore> voters = new ConcurrentHashMap<>();
    private final Map<Long, AtomicReference<PeerMessage.State>> pendingReads = new ConcurrentHashMap<>();
    private final AtomicLong attempts = new AtomicLong();
    private final PeerLeaseStore store;

    public PeerStoreSubject() {
        for (String node : group.voters()) {
            voters.put(
                    node,
                    new PeerLeaseStoreBuilder(new ProcessId(node, 1), group, time, time, this::deliver)
                            .fresh(true)
                            .build());
        }
        voters.values().forEach(PeerLeaseStore::start);
        time.advance(Duration.ofSeconds(30));
        store = voters.get("a");
    }

    @Operation
    public String acquire(@Param(name = "ticket") int ticket, @Param(name = "resource") int resource) {
        AcquireAnswer answer = callAndAwait(reply -> store.acquire(request(ticket, resource), reply));
        // A lease that was released during its acquisition counts as granted and then released.
        return answer instanceof AcquireAnswer.Busy ? "busy" : "granted";
    }

    @Operation
    public String renew(@Param(name = "ticket") int ticket, @Param(name = "resource") int resource) {
        RenewAnswer answer = callAndAwait(reply -> store.renew(request(ticket, resource), reply));
        return answer instanceof RenewAnswer.Renewed ? "renewed" : "not held";
    }

    @Operation
    public void release(@Param(name = "ticket") int ticket, @Param(name = "resource") int resource) {
        ReleaseAnswer unused =
                callAndAwait(reply -> store.release(RESOURCES.get(resource), TICKETS.get(ticket), reply));
    }

    /** Returns the state that this voter would report to a recovering voter. */
    @Operation
    public String read() {
        long attempt = attempts.incrementAndGet();
        AtomicReference<PeerMessage.State> state = new AtomicReference<>();
        pendingReads.put(attempt, state);
        store.receive(new Envelope(
                new ProcessId("b", 1), "a", Envelope.ANY, group.fingerprint(), new PeerMessage.Read(attempt)));
        while (state.get() == null) {
            Thread.onSpinWait();
        }
        TreeSet<String> leasedResources = new TreeSet<>();
        state.get()
                .leases()
                .forEach(lease -> leasedResources.add(lease.resource().key()));
        return leasedResources.toString();
    }

    private void deliver(Envelope envelope) {
        if (envelope.message() instanceof PeerMessage.State state) {
            AtomicReference<PeerMessage.State> pendingRead = pendingReads.get(state.attempt());
            if (pendingRead != null) {
                pendingRead.set(state);
                return;
            }
        }
        PeerLeaseStore voter = voters.get(envelope.to());
        if (voter != null) {
            voter.receive(envelope);
        }
    }

    private LeaseRequest request(int ticket, int resource) {
        return new LeaseRequest(
                RESOURCES.get(resource), TICKETS.get(ticket), LEASE, new Holder(SELF, "" + ticket), time.now());
    }

    /**
     * Makes a call and spins until it is answered. The response may come from any thread that runs the store's effects.
     */
    private static <A> A callAndAwait(Consumer<Consumer<A>> call) {
        AtomicReference<A> answer = new AtomicReference<>();
        call.accept(answer::set);
        while (answer.get() == null) {
            Thread.onSpinWait();
        }
        return answer.get();
    }
}
