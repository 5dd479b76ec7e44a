package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.coordination.lock.LockNotAcquiredException.Reason;
import io.coordination.test.FaultyStore;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(60)
class PermitTests {

    private static final Resource EXPORTS = Resource.of("exports", "acme");
    private static final LockOptions TWO_PERMITS = LockOptions.defaults().withPermits(2);
    private static final LockOptions THOUSAND_PERMITS = TWO_PERMITS.withPermits(1_000);

    private final VirtualTime time = new VirtualTime();
    private final LocalLeaseStore store = new LocalLeaseStore(time);
    private final FaultyStore countingStore = new FaultyStore(store);
    private final List<String> events = new ArrayList<>();
    private final DistributedLockManager local = builder("here")
            .store(countingStore)
            .observer(new LockObserver() {
                @Override
                public void waiting(Resource resource) {
                    events.add("waiting");
                }

                @Override
                public void acquired(Resource resource, FencingToken token, Duration waited, boolean contended) {
                    events.add(contended ? "acquired after waiting" : "acquired");
                }

                @Override
                public void notAcquired(Resource resource, Duration waited, boolean contended, Reason failureReason) {
                    events.add("not acquired: " + failureReason);
                }

                @Override
                public void ended(EndedLease ended) {
                    events.add("ended");
                }
            })
            .build();
    private final DistributedLockManager remote = builder("there").build();

    @Test
    void lastOfThousandPermitsNeedsOneStoreCall() {
        IntStream.range(0, 999).forEach(i -> acquire(remote, THOUSAND_PERMITS));

        acquire(local, THOUSAND_PERMITS);

        assertThat(countingStore.acquisitions()).isEqualTo(1);
        assertThat(countingStore.releases()).isZero();
    }

    @Test
    void rejectionWithoutWaitNeedsOneStoreCall() throws InterruptedException {
        IntStream.range(0, 1_000).forEach(i -> acquire(remote, THOUSAND_PERMITS));

        assertThat(local.tryAcquire(EXPORTS, THOUSAND_PERMITS.withWaitAtMost(Duration.ZERO)))
                .isEmpty();

        assertThat(countingStore.acquisitions()).isEqualTo(1);
        assertThat(countingStore.releases()).isZero();
    }

    @Test
    void releaseOfAnyPermitServesWaiterImmediately() {
        List<Lease> held = IntStream.range(0, 1_000)
                .mapToObj(i -> acquire(remote, THOUSAND_PERMITS))
                .toList();
        CompletableFuture<Lease> waiting = local.acquireAsync(EXPORTS, THOUSAND_PERMITS);

        held.get(777).close();

        assertThat(waiting.getNow(null).resource()).isEqualTo(held.get(777).resource());
    }

    @Test
    void waitersOfSeveralInstancesAreServedInArrivalOrder() {
        DistributedLockManager third = builder("third").build();
        LockOptions sevenPermits = TWO_PERMITS.withPermits(7);
        List<Lease> held = IntStream.range(0, 7)
                .mapToObj(i -> acquire(third, sevenPermits))
                .toList();
        List<CompletableFuture<Lease>> waiting = new ArrayList<>();
        for (DistributedLockManager instance : List.of(local, local, remote, local, remote, remote, local)) {
            waiting.add(instance.acquireAsync(EXPORTS, sevenPermits));
            time.advance(Duration.ofMillis(1));
        }

        for (int i = 0; i < waiting.size(); i++) {
            time.advance(Duration.ofMillis(100));
            assertThat(waiting.subList(i, waiting.size())).noneMatch(CompletableFuture::isDone);
            held.get(i).close();
            assertThat(waiting.get(i)).as("waiter %d", i).isCompleted();
        }
    }

    @Test
    void permitIsHandedOverWithoutStoreCall() {
        Lease held = acquire(local, TWO_PERMITS);
        acquire(local, TWO_PERMITS);
        CompletableFuture<Lease> waiting = local.acquireAsync(EXPORTS, TWO_PERMITS);

        held.close();

        assertThat(waiting.getNow(null).token()).isGreaterThan(held.token());
        assertThat(countingStore.acquisitions()).isEqualTo(2);
    }

    @Test
    void reentryKeepsItsPermit() throws InterruptedException {
        local.run(
                EXPORTS,
                TWO_PERMITS,
                outer -> local.run(EXPORTS, TWO_PERMITS, inner -> {
                    assertThat(inner.resource()).isEqualTo(outer.resource());
                    assertThat(local.permits()).containsExactly(new PermitStatus(EXPORTS, 2, 1, 0));
                }));
    }

    @Test
    void statusAndObserversCountEachCallerOnce() {
        Lease remoteLease = acquire(remote, TWO_PERMITS);
        Lease held = acquire(local, TWO_PERMITS);
        CompletableFuture<Lease> served = local.acquireAsync(EXPORTS, TWO_PERMITS);
        CompletableFuture<Lease> cancelled = local.acquireAsync(EXPORTS, TWO_PERMITS);

        assertThat(local.permits()).containsExactly(new PermitStatus(EXPORTS, 2, 1, 2));
        assertThat(local.locks().stream().mapToInt(LockStatus::waiting).sum()).isEqualTo(2);
        assertThat(local.status(EXPORTS).orElseThrow().waiting()).isEqualTo(2);
        assertThat(local.acquisitions(EXPORTS, 10))
                .filteredOn(acquisition -> !acquisition.holds())
                .hasSize(2);

        cancelled.cancel(false);
        remoteLease.close();
        served.join().close();
        held.close();
        assertThat(events)
                .containsExactly(
                        "acquired",
                        "waiting",
                        "waiting",
                        "not acquired: null",
                        "acquired after waiting",
                        "ended",
                        "ended");
        assertThat(local.whenIdle()).isDone();
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUEST_LOST", "REPLY_LOST", "THROWS", "SILENT"})
    void waitWithoutResponsesEndsAsStoreUnavailable(FaultyStore.Fault fault) {
        countingStore.onAcquire(fault);
        CompletableFuture<Lease> waiting =
                local.acquireAsync(EXPORTS, TWO_PERMITS.withWaitAtMost(Duration.ofSeconds(5)));
        CompletableFuture<Lease> singleAttempt =
                local.acquireAsync(Resource.named("other"), TWO_PERMITS.withWaitAtMost(Duration.ZERO));

        time.advance(Duration.ofMinutes(1));

        assertThat(List.of(waiting, singleAttempt))
                .map(PermitTests::failureReason)
                .containsOnly(Reason.STORE_UNAVAILABLE);
    }

    @Test
    void waitEndsAtDeadlineOrShutdown() {
        acquire(remote, TWO_PERMITS);
        acquire(remote, TWO_PERMITS);
        CompletableFuture<Lease> shortWait =
                local.acquireAsync(EXPORTS, TWO_PERMITS.withWaitAtMost(Duration.ofSeconds(1)));
        CompletableFuture<Lease> longWait = local.acquireAsync(EXPORTS, TWO_PERMITS);

        time.advance(Duration.ofSeconds(1));
        assertThat(failureReason(shortWait)).isEqualTo(Reason.BUSY);
        assertThat(local.shutDown()).isDone();
        assertThat(failureReason(longWait)).isEqualTo(Reason.SHUT_DOWN);
    }

    @Test
    void waitingForPermitsCountsAgainstResourceLimit() {
        IntStream.range(0, 1_000).forEach(i -> acquire(remote, THOUSAND_PERMITS));
        DistributedLockManager limitedManager =
                builder("small").maximumResources(100).build();

        assertThat(failureReason(limitedManager.acquireAsync(EXPORTS, THOUSAND_PERMITS)))
                .isEqualTo(Reason.FULL);
        assertThat(limitedManager.whenIdle()).isDone();
    }

    @Test
    void minimumHoldKeepsOnlyItsOwnPermit() {
        LockOptions options = TWO_PERMITS.withMinimumHold(Duration.ofSeconds(5));
        acquire(local, options).close();
        acquire(local, options).close();
        CompletableFuture<Lease> third = local.acquireAsync(EXPORTS, options);

        time.advance(Duration.ofSeconds(4));
        assertThat(third).isNotDone();
        time.advance(Duration.ofSeconds(1));
        assertThat(third).isCompleted();
    }

    @Test
    void deadlockInvolvingPermitsIsDetected() throws Exception {
        Resource report = Resource.named("report");
        CyclicBarrier barrier = new CyclicBarrier(3);
        ExecutorService threads = Executors.newCachedThreadPool();
        Callable<String> permitFirst = () -> remote.call(EXPORTS, TWO_PERMITS, permit -> {
            barrier.await();
            return remote.call(report, LockOptions.defaults(), lock -> "done");
        });
        Callable<String> reportFirst = () -> remote.call(report, LockOptions.defaults(), lock -> {
            barrier.await();
            return remote.call(EXPORTS, TWO_PERMITS, permit -> "done");
        });

        List<Future<String>> calls = threads.invokeAll(List.of(permitFirst, permitFirst, reportFirst));

        threads.shutdown();
        assertThat(calls)
                .map(call -> catchThrowable(call::get))
                .filteredOn(Objects::nonNull)
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasCauseInstanceOf(LockDeadlockException.class));
    }

    @Test
    void keyMustLeaveSpaceForPermitNumber() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> local.acquire(Resource.of("a", "k".repeat(505)), TWO_PERMITS))
                .withMessageContaining("must have at most 503 characters");
    }

    private LockManagerBuilder builder(String nodeId) {
        return new LockManagerBuilder()
                .nodeId(nodeId)
                .timeSource(time)
                .scheduler(time)
                .executor(Runnable::run)
                .store(store)
                .wakeUps(store);
    }

    private static Lease acquire(DistributedLockManager locks, LockOptions options) {
        return Objects.requireNonNull(locks.acquireAsync(EXPORTS, options).getNow(null));
    }

    private static Reason failureReason(CompletableFuture<Lease> future) {
        assertThat(future).isCompletedExceptionally();
        return ((LockNotAcquiredException) catchThrowable(future::join).getCause()).reason();
    }
}
