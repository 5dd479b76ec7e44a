package io.coordination.spring.internal.store;

import io.coordination.ProcessId;
import io.coordination.discovery.Mailbox;
import io.coordination.discovery.NodeIdReservations;
import io.coordination.discovery.Registry;
import io.coordination.job.JobStore;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.store.StoreDiscovery;
import io.coordination.store.StoreProvider;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The store {@code local}, for an application whose database turns out to be unsupported and in memory. By then, the
 * beans that expect a provider have been defined.
 */
public record LocalStoreProvider(LocalLeaseStore store, JobStore jobStore)
        implements StoreProvider, BlockingLeaseStore {

    @Override
    public String name() {
        return "local";
    }

    @Override
    public String scope() {
        return "this JVM";
    }

    @Override
    public BlockingLeaseStore leases() {
        return this;
    }

    @Override
    public Optional<JobStore> jobs() {
        return Optional.of(jobStore);
    }

    @Override
    public Optional<StoreDiscovery> discovery(String cluster) {
        OnlyInstance instance = new OnlyInstance();
        return Optional.of(StoreDiscovery.of(instance, instance, instance));
    }

    @Override
    public AcquireAnswer acquire(LeaseRequest request) {
        CompletableFuture<AcquireAnswer> answer = new CompletableFuture<>();
        store.acquire(request, answer::complete);
        return answer.join();
    }

    @Override
    public RenewAnswer renew(LeaseRequest request) {
        CompletableFuture<RenewAnswer> answer = new CompletableFuture<>();
        store.renew(request, answer::complete);
        return answer.join();
    }

    @Override
    public void release(Resource resource, Ticket ticket) {
        store.release(resource, ticket, answer -> {});
    }

    /** No other process can register or send, so nothing needs to expire. */
    private static final class OnlyInstance implements Registry, NodeIdReservations, Mailbox {

        private volatile List<Entry> entries = List.of();

        @Override
        public void put(String id, ProcessId process, String details, Duration lifetime) {
            entries = List.of(new Entry(process, details, 0, lifetime.toMillis() * 1_000));
        }

        @Override
        public void remove(String id) {
            entries = List.of();
        }

        @Override
        public List<Entry> list() {
            return entries;
        }

        @Override
        public Reservation reserve(String nodeId, String claimant, Duration lifetime) {
            return new Reservation(claimant, lifetime.toMillis() * 1_000);
        }

        @Override
        public void release(String nodeId, String claimant) {}

        @Override
        public String address() {
            return "0".repeat(32);
        }

        @Override
        public void open(Consumer<String> receiver) {}

        @Override
        public void send(List<Packet> packets) {}
    }
}
