package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.CoordinationException;
import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.EndedLease;
import io.coordination.lock.Fence;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Holder;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLoss;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockObserver;
import io.coordination.lock.LockOptions;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.lock.StaleTokenException;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.lock.Ticket;
import io.coordination.lock.WakeUps;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.test.VirtualTime;
import io.coordination.time.HybridClock;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests custom lease stores, and the events that a lock manager reports to its observers. */
class LeaseStoresTests {

    private static final Resource SEAT = Resource.of("seat", "A-12");
    private static final ProcessId SELF = new ProcessId("box", 1);
    private static final LockOptions NO_WAIT =
            LockOptions.defaults().withLease(Duration.ofSeconds(20)).withWaitAtMost(Duration.ZERO);

    private final VirtualTime time = new VirtualTime();

    /** A lease store that keeps its leases in a map instead of on a server. */
    private static final class MapStore implements BlockingLeaseStore {

        private final Map<Resource, LeaseRequest> leases = new HashMap<>();
        private long tokenBase;

        @Override
        public synchronized AcquireAnswer acquire(LeaseRequest request) {
            LeaseRequest existing = leases.putIfAbsent(request.resource(), request);
            return existing == null
                    ? new AcquireAnswer.Granted(++tokenBase, request.sentAt(), false)
                    : new AcquireAnswer.Busy(
                            existing.lease(), existing.holder().process().toString());
        }

        @Override
        public synchronized RenewAnswer renew(LeaseRequest request) {
            LeaseRequest existing = leases.get(request.resource());
            return existing != null && existing.ticket().equals(request.ticket())
                    ? new RenewAnswer.Renewed(request.sentAt(), false)
                    : new RenewAnswer.NotHeld();
        }

        @Override
        public synchronized void release(Resource resource, Ticket ticket) {
            leases.values().removeIf(existing -> existing.ticket().equals(ticket));
        }
    }

    /** A lease store that declares a maximum lease duration. */
    private record BoundedStore(LeaseStore delegate) implements LeaseStore {

        @Override
        public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
            delegate.acquire(request, reply);
        }

        @Override
        public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
            delegate.renew(request, reply);
        }

        @Override
        public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
            delegate.release(resource, ticket, reply);
        }

        @Override
        public Duration longestLease() {
            return Duration.ofMinutes(1);
        }
    }

    private static final class RecordingObserver implements LockObserver {

        private final List<String> events = new CopyOnWriteArrayList<>();

        @Override
        public void waiting(Resource resource) {
            events.add("waiting for " + resource.name());
        }

        @Override
        public void acquired(Resource resource, FencingToken token, Duration waited, boolean contended) {
            events.add("acquired " + resource.name());
        }

        @Override
        public void notAcquired(
                Resource resource, Duration waited, boolean contended, LockNotAcquiredException.Reason reason) {
            events.add("not acquired " + resource.name() + ": " + reason);
        }

        @Override
        public void atRisk(Resource resource, FencingToken token) {
            events.add("at risk " + resource.name());
        }

        @Override
        public void ended(EndedLease ended) {
            assertThat(ended)
                    .isEqualTo(new EndedLease(
                            ended.resource(),
                            ended.holder(),
                            ended.token(),
                            ended.since(),
                            ended.heldFor(),
                            ended.loss()));
            events.add("ended " + ended.resource().name());
        }

        @Override
        public void lost(LeaseLoss loss) {
            events.add("lost " + loss.resource().name());
        }
    }

    @Test
    void managerUsesCustomStore() throws Exception {
        SystemTimeSource timeSource = new SystemTimeSource();
        RecordingObserver observer = new RecordingObserver();
        try (SystemScheduler scheduler = new SystemScheduler(timeSource);
                ThreadedLeaseStore store =
                        new ThreadedLeaseStore(new MapStore(), "map", Duration.ofSeconds(10), timeSource, scheduler);
                DistributedLockManager locks = new LockManagerBuilder()
                        .process(SELF)
                        .clock(new HybridClock())
                        .store(new BoundedStore(store))
                        .wakeUps(listener -> () -> {})
                        .timeSource(timeSource)
                        .scheduler(scheduler)
                        .executor(Runnable::run)
                        .observer(observer)
                        .defaultOptions(LockOptions.defaults())
                        .namedOptions(Map.of("seat", NO_WAIT))
                        .maximumWaiting(10)
                        .maximumResources(10)
                        .build()) {
            Lease lease = locks.acquire(SEAT);
            assertThat(lease.holder().process()).isEqualTo(SELF);
            assertThat(locks.tryAcquire(SEAT, NO_WAIT)).isEmpty();
            lease.close();
            assertThat(store.problem()).isNull();
        }
        await().untilAsserted(() ->
                assertThat(observer.events).contains("acquired seat", "not acquired seat: BUSY", "ended seat"));
    }

    @Test
    void everyStoreResponseHasItsOwnType() {
        LocalLeaseStore store = new LocalLeaseStore(time);
        Moment now = time.now();
        Holder holder = new Holder(SELF, "main");
        Ticket first = new Ticket(1, SELF);
        Ticket second = new Ticket(first.micros() + 1, first.owner());
        assertThat(first.compareTo(second)).isNegative();
        List<String> responses = new ArrayList<>();
        Consumer<AcquireAnswer> acquireCallback = response -> responses.add(describe(response));

        store.acquire(new LeaseRequest(SEAT, first, Duration.ofSeconds(1), holder, now), acquireCallback);
        store.acquire(new LeaseRequest(SEAT, second, Duration.ofSeconds(1), holder, now), acquireCallback);
        store.renew(
                new LeaseRequest(SEAT, first, Duration.ofSeconds(1), holder, now),
                response -> responses.add(describe(response)));
        store.renew(
                new LeaseRequest(SEAT, second, Duration.ofSeconds(1), holder, now),
                response -> responses.add(describe(response)));
        store.release(SEAT, first, response -> responses.add(describe(response)));
        acquireCallback.accept(new AcquireAnswer.TakenAway());
        acquireCallback.accept(new AcquireAnswer.Unknown(new IllegalStateException("late")));

        assertThat(responses)
                .containsExactly("granted", "busy", "renewed", "not held", "released", "taken away", "unknown: late");
        assertThat(store.size()).isOne();
        assertThat(describe(new RenewAnswer.Unknown(new IllegalStateException("late"))))
                .isEqualTo("unknown: late");
        assertThat(describe(new ReleaseAnswer.Unknown(new IllegalStateException("late"))))
                .isEqualTo("unknown: late");
    }

    private static String describe(AcquireAnswer response) {
        if (response instanceof AcquireAnswer.Granted granted) {
            assertThat(granted)
                    .isEqualTo(new AcquireAnswer.Granted(
                            granted.tokenBase(), granted.countsFrom(), granted.othersMayWait()));
            return "granted";
        }
        if (response instanceof AcquireAnswer.Busy busy) {
            assertThat(busy).isEqualTo(new AcquireAnswer.Busy(busy.remaining(), busy.holder()));
            return "busy";
        }
        return response instanceof AcquireAnswer.Unknown unknown
                ? "unknown: " + unknown.cause().getMessage()
                : "taken away";
    }

    private static String describe(RenewAnswer response) {
        if (response instanceof RenewAnswer.Renewed renewed) {
            assertThat(renewed).isEqualTo(new RenewAnswer.Renewed(renewed.countsFrom(), renewed.othersMayWait()));
            return "renewed";
        }
        return response instanceof RenewAnswer.Unknown unknown
                ? "unknown: " + unknown.cause().getMessage()
                : "not held";
    }

    private static String describe(ReleaseAnswer response) {
        return response.equals(new ReleaseAnswer.Released())
                ? "released"
                : "unknown: " + ((ReleaseAnswer.Unknown) response).cause().getMessage();
    }

    @Test
    void wakeUpsAreSentAsText() {
        List<String> sent = new ArrayList<>();
        SharedWakeUps wakeUps = new SharedWakeUps(SELF, sent::add);
        List<Resource> notifiedResources = new ArrayList<>();
        WakeUps.Subscription subscription = wakeUps.subscribe(notifiedResources::add);

        wakeUps.free(SEAT);
        wakeUps.wanted(SEAT, SELF.toString());
        sent.forEach(wakeUps::received);
        subscription.close();

        assertThat(sent)
                .containsExactly(
                        SharedWakeUps.text(SharedWakeUps.EVERYBODY, SEAT), SharedWakeUps.text(SELF.toString(), SEAT));
        assertThat(notifiedResources).containsExactly(SEAT, SEAT);
        assertThat(SharedWakeUps.DESTINATION.name()).isEqualTo("wake-ups");
    }

    @Test
    void fenceRejectsWritesOfFormerHolder() {
        CompletableFuture<FencingToken> highestToken = new CompletableFuture<>();
        Fence fence = (resource, token) -> highestToken.complete(token);
        fence.shutOut(SEAT, new FencingToken(7));
        try {
            if (highestToken.join().value() > 6) {
                throw new StaleTokenException(SEAT, new FencingToken(6));
            }
            throw new AssertionError("Expected a StaleTokenException.");
        } catch (CoordinationException stale) {
            assertThat(stale).hasMessageContaining(SEAT + " with token 6 was refused");
        }
    }

    @Test
    void nodeIdIdentifiesHolder() throws InterruptedException {
        try (DistributedLockManager locks =
                        new LockManagerBuilder().nodeId("box-a").build();
                Lease lease = locks.acquire(SEAT)) {
            assertThat(lease.holder().process().nodeId()).isEqualTo("box-a");
        }
    }
}
