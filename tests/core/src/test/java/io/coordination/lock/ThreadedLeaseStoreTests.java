package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests {@link ThreadedLeaseStore} with a delegate that responds to each call only when the test completes the call.
 */
@Timeout(60)
class ThreadedLeaseStoreTests {

    private static final ProcessId SELF = new ProcessId("a", 1);
    private static final Duration LEASE = Duration.ofSeconds(24);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final VirtualTime time = new VirtualTime();
    private final BlockingQueue<ReceivedCall> calls = new LinkedBlockingQueue<>();
    private final BlockingQueue<Object> responses = new LinkedBlockingQueue<>();

    /** A call to the store, with a pending response for each key. */
    private record ReceivedCall(String kind, List<String> keys, List<CompletableFuture<Boolean>> responses) {

        void succeed() {
            responses.forEach(response -> response.complete(true));
        }
    }

    @Test
    void requestsArrivingDuringCallsAreBatched() throws InterruptedException {
        ThreadedLeaseStore store = createStore(new BatchingStore(false));
        store.acquire(request("1"), responses::add);
        ReceivedCall first = calls.take();
        store.acquire(request("2"), responses::add);
        calls.take();

        Stream.of("3", "4", "5").forEach(key -> store.acquire(request(key), responses::add));
        first.succeed();

        assertThat(first.keys).containsExactly("1");
        assertThat(calls.take().keys).containsExactly("3", "4", "5");
        assertThat(store.counts()).isEqualTo(new StoreCounts(4, 5, 3, 0, 0));
    }

    @Test
    void unbatchedStoreLimitsConcurrentCallsButStillRenews() throws InterruptedException {
        ThreadedLeaseStore store = createStore(new UnbatchedStore());
        IntStream.range(0, 6).forEach(key -> store.acquire(request("" + key), responses::add));
        for (int i = 0; i < 4; i++) {
            assertThat(calls.take().keys).hasSize(1);
        }

        store.renew(request("held"), responses::add);

        assertThat(calls.take().kind).isEqualTo("renew");
    }

    @Test
    void releaseAndNextAcquisitionShareOneCall() throws InterruptedException {
        ThreadedLeaseStore store = createStore(new UnbatchedStore() {
            @Override
            public AcquireAnswer.Granted reacquire(Ticket released, LeaseRequest request) {
                return new AcquireAnswer.Granted(2, request.sentAt(), false);
            }
        });
        LeaseRequest request = request("1");
        store.acquire(request, response -> {});
        ReceivedCall first = calls.take();

        store.release(request.resource(), request.ticket(), responses::add);
        store.acquire(request, responses::add);
        first.succeed();

        assertThat(responses.take()).isInstanceOf(ReleaseAnswer.Released.class);
        assertThat(responses.take()).isEqualTo(new AcquireAnswer.Granted(2, request.sentAt(), false));
        store.close();
        assertThat(calls).isEmpty();
    }

    @Test
    void overloadRefusesNewLocksAndKeepsHeldLocks() throws InterruptedException {
        ThreadedLeaseStore store = createStore(new UnbatchedStore());
        IntStream.range(0, 20).forEach(key -> store.renew(request("held" + key), response -> {}));
        ReceivedCall first = calls.take();
        time.advance(LEASE.dividedBy(12));

        store.acquire(request("new"), responses::add);
        for (int i = 0; i < 4; i++) {
            assertThat(calls.take().kind).isEqualTo("renew");
        }
        first.succeed();
        assertThat(calls.take().kind).isEqualTo("renew");
        time.advance(TIMEOUT);

        assertThat(responses.take())
                .isInstanceOfSatisfying(
                        AcquireAnswer.Unknown.class,
                        unknown ->
                                assertThat(unknown.cause()).hasMessageContaining("does not keep up with the renewals"));
    }

    @Test
    void renewalThatSucceedsAfterTimeoutIsReported() throws InterruptedException {
        ThreadedLeaseStore store = createStore(new UnbatchedStore());
        store.renew(request("held"), responses::add);
        ReceivedCall renewal = calls.take();

        time.advance(TIMEOUT);
        renewal.succeed();

        assertThat(responses.take()).isInstanceOf(RenewAnswer.Unknown.class);
        assertThat(responses.take()).isInstanceOf(RenewAnswer.Renewed.class);
        assertThat(store.counts().timeouts()).isOne();
    }

    @Test
    void slowServerDelaysRestOfBatchOnlyBriefly() throws InterruptedException {
        ThreadedLeaseStore store = createStore(new BatchingStore(true));
        store.renew(request("first"), response -> {});
        Stream.of("slow", "quick").forEach(key -> store.renew(request(key), response -> responses.add(key)));
        calls.take().succeed();
        ReceivedCall batch = calls.take();

        batch.responses.get(batch.keys.indexOf("quick")).complete(true);
        time.advance(Duration.ofMillis(250));
        assertThat(responses).containsExactly("quick");

        batch.succeed();
        assertThat(responses).containsExactly("quick", "slow");
    }

    private ThreadedLeaseStore createStore(BlockingLeaseStore store) {
        return new ThreadedLeaseStore(store, "test", TIMEOUT, time, time);
    }

    private LeaseRequest request(String key) {
        return new LeaseRequest(
                Resource.of("seat", key),
                new Ticket(key.hashCode(), SELF),
                LEASE,
                new Holder(SELF, "main"),
                time.now());
    }

    private <A> List<CompletableFuture<A>> recordCall(
            String kind, List<LeaseRequest> requests, Function<LeaseRequest, A> response) {
        List<CompletableFuture<Boolean>> signals = requests.stream()
                .map(request -> new CompletableFuture<Boolean>())
                .toList();
        calls.add(new ReceivedCall(
                kind, requests.stream().map(request -> request.resource().key()).toList(), signals));
        return IntStream.range(0, requests.size())
                .mapToObj(i -> signals.get(i).thenApply(done -> response.apply(requests.get(i))))
                .toList();
    }

    private static AcquireAnswer grantFor(LeaseRequest request) {
        return new AcquireAnswer.Granted(1, request.sentAt(), false);
    }

    private static RenewAnswer renewalFor(LeaseRequest request) {
        return new RenewAnswer.Renewed(request.sentAt(), false);
    }

    private class UnbatchedStore implements BlockingLeaseStore {

        @Override
        public AcquireAnswer acquire(LeaseRequest request) {
            return recordCall("acquire", List.of(request), ThreadedLeaseStoreTests::grantFor)
                    .get(0)
                    .join();
        }

        @Override
        public RenewAnswer renew(LeaseRequest request) {
            return recordCall("renew", List.of(request), ThreadedLeaseStoreTests::renewalFor)
                    .get(0)
                    .join();
        }

        @Override
        public void release(Resource resource, Ticket ticket) {}
    }

    private final class BatchingStore extends UnbatchedStore implements LeaseBatches {

        private final boolean isAsynchronous;

        BatchingStore(boolean isAsynchronous) {
            this.isAsynchronous = isAsynchronous;
        }

        @Override
        public LeaseBatches batches() {
            return this;
        }

        @Override
        public boolean isAsynchronous() {
            return isAsynchronous;
        }

        @Override
        public List<CompletableFuture<AcquireAnswer>> acquire(List<LeaseRequest> requests) {
            return awaitUnlessAsync(recordCall("acquire", requests, ThreadedLeaseStoreTests::grantFor));
        }

        @Override
        public List<CompletableFuture<RenewAnswer>> renew(List<LeaseRequest> requests) {
            return awaitUnlessAsync(recordCall("renew", requests, ThreadedLeaseStoreTests::renewalFor));
        }

        @Override
        public List<CompletableFuture<ReleaseAnswer>> release(List<LeaseRelease> releases) {
            return Collections.nCopies(
                    releases.size(), CompletableFuture.completedFuture(new ReleaseAnswer.Released()));
        }

        private <A> List<CompletableFuture<A>> awaitUnlessAsync(List<CompletableFuture<A>> futures) {
            if (!isAsynchronous) {
                futures.forEach(CompletableFuture::join);
            }
            return futures;
        }
    }
}
