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
    private static final LockOptions TWO = LockOptions.defaults().withPermits(2);
    private static final LockOptions THOUSAND = TWO.withPermits(1_000);

    private final VirtualTime time = new VirtualTime();
    private final LocalLeaseStore store = new LocalLeaseStore(time);
    private final FaultyStore counted = new FaultyStore(store);
    private final List<String> events = new ArrayList<>();
    private final DistributedLockManager local = builder("here")
            .store(counted)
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
                public void notAcquired(Resource resource, Duration waited, boolean contended, Reason reason) {
                    events.add("not acquired: " + reason);
                }

                @Override
                public void ended(EndedLease ended) {
                    events.add("ended");
                }
            })
            .build();
    private final DistributedLockManager remote = builder("there").build();

    @Test
    void lastOfThousandPermitsCostsOneStoreCall() {
        IntStream.range(0, 999).forEach(i -> acquire(remote, THOUSAND));

        acquire(local, THOUSAND);

        assertThat(counted.acquisitions()).isEqualTo(1);
        assertThat(counted.releases()).isZero();
    }

    @Test
    void rejectionWithoutWaitCostsOneStoreCall() throws InterruptedException {
        IntStream.range(0, 1_000).forEach(i -> acquire(remote, THOUSAND));

        assertThat(local.tryAcquire(EXPORTS, THOUSAND.withWaitAtMost(Duration.ZERO)))
                .isEmpty();

        assertThat(counted.acquisitions()).isEqualTo(1);
        assertThat(counted.releases()).isZero();
    }

    @Test
    void releaseOfAnyPermitServesWaiterImmediately() {
        List<Lease> held = IntStream.range(0, 1_000)
                .mapToObj(i -> acquire(remote, THOUSAND))
                .toList();
        CompletableFuture<Lease> waiting = local.acquireAsync(EXPORTS, THOUSAND);

        held.get(777).close();

        assertThat(waiting.getNow(null).resource()).isEqualTo(held.get(777).resource());
    }

    @Test
    void waitersOfSeveralInstancesAreServedInArrivalOrder() {
        DistributedLockManager third = builder("third").build();
        LockOptions seven = TWO.withPermits(7);
        List<Lease> held =
                IntStream.range(0, 7).mapToObj(i -> acquire(third, seven)).toList();
        List<CompletableFuture<Lease>> waiting = new ArrayList<>();
        for (DistributedLockManager instance : List.of(local, local, remote, local, remote, remote, local)) {
            waiting.add(instance.acquireAsync(EXPORTS, seven));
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
        Lease held = acquire(local, TWO);
        acquire(local, TWO);
        CompletableFuture<Lease> waiting = local.acquireAsync(EXPORTS, TWO);

        held.close();

        assertThat(waiting.getNow(null).token()).isGreaterThan(held.token());
        assertThat(counted.acquisitions()).isEqualTo(2);
    }

    @Test
    void reentryKeepsItsPermit() throws InterruptedException {
        local.run(
                EXPORTS,
                TWO,
                outer -> local.run(EXPORTS, TWO, inner -> {
                    assertThat(inner.resource()).isEqualTo(outer.resource());
                    assertThat(local.permits()).containsExactly(new PermitStatus(EXPORTS, 2, 1, 0));
                }));
    }

    @Test
    void statusAndObserversCountCallersNotRequests() {
        Lease remoteLease = acquire(remote, TWO);
        Lease held = acquire(local, TWO);
        CompletableFuture<Lease> served = local.acquireAsync(EXPORTS, TWO);
        CompletableFuture<Lease> cancelled = local.acquireAsync(EXPORTS, TWO);

        assertThat(local.permits()).containsExactly(new PermitStatus(EXPORTS, 2, 1, 2));
        assertThat(local.locks().stream().mapToInt(LockStatus::waiting).sum()).isEqualTo(2);
        assertThat(local.status(EXPORTS).orElseThrow().waiting()).isEqualTo(2);
        assertThat(local.acquisitions(EXPORTS, 10))
                .filteredOn(each -> !each.holds())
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
        counted.onAcquire(fault);
        CompletableFuture<Lease> waiting = local.acquireAsync(EXPORTS, TWO.withWaitAtMost(Duration.ofSeconds(5)));
        CompletableFuture<Lease> once = local.acquireAsync(Resource.named("other"), TWO.withWaitAtMost(Duration.ZERO));

        time.advance(Duration.ofMinutes(1));

        assertThat(List.of(waiting, once)).map(PermitTests::reason).containsOnly(Reason.STORE_UNAVAILABLE);
    }

    @Test
    void waitEndsAtDeadlineOrShutdown() {
        acquire(remote, TWO);
        acquire(remote, TWO);
        CompletableFuture<Lease> shortWait = local.acquireAsync(EXPORTS, TWO.withWaitAtMost(Duration.ofSeconds(1)));
        CompletableFuture<Lease> longWait = local.acquireAsync(EXPORTS, TWO);

        time.advance(Duration.ofSeconds(1));
        assertThat(reason(shortWait)).isEqualTo(Reason.BUSY);
        assertThat(local.shutDown()).isDone();
        assertThat(reason(longWait)).isEqualTo(Reason.SHUT_DOWN);
    }

    @Test
    void waitingForPermitsCountsAgainstResourceLimit() {
        IntStream.range(0, 1_000).forEach(i -> acquire(remote, THOUSAND));
        DistributedLockManager small = builder("small").maximumResources(100).build();

        assertThat(reason(small.acquireAsync(EXPORTS, THOUSAND))).isEqualTo(Reason.FULL);
        assertThat(small.whenIdle()).isDone();
    }

    @Test
    void minimumHoldKeepsOnlyItsOwnPermit() {
        LockOptions options = TWO.withMinimumHold(Duration.ofSeconds(5));
        acquire(local, options).close();
        acquire(local, options).close();
        CompletableFuture<Lease> third = local.acquireAsync(EXPORTS, options);

        time.advance(Duration.ofSeconds(4));
        assertThat(third).isNotDone();
        time.advance(Duration.ofSeconds(1));
        assertThat(third).isCompleted();
    }

    @Test
    void deadlockThroughPermitsIsDetected() throws Exception {
        Resource report = Resource.named("report");
        CyclicBarrier allHold = new CyclicBarrier(3);
        ExecutorService threads = Executors.newCachedThreadPool();
        Callable<String> permitFirst = () -> remote.call(EXPORTS, TWO, permit -> {
            allHold.await();
            return remote.call(report, LockOptions.defaults(), lock -> "done");
        });
        Callable<String> reportFirst = () -> remote.call(report, LockOptions.defaults(), lock -> {
            allHold.await();
            return remote.call(EXPORTS, TWO, permit -> "done");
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
                .isThrownBy(() -> local.acquire(Resource.of("a", "k".repeat(505)), TWO))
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

    private static Reason reason(CompletableFuture<Lease> refused) {
        assertThat(refused).isCompletedExceptionally();
        return ((LockNotAcquiredException) catchThrowable(refused::join).getCause()).reason();
    }
}
