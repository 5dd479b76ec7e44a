package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.test.FaultyStore;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests blocking calls with several locks, and the lease that represents all of them. {@link SeveralLocksWalk} covers
 * the asynchronous wait.
 */
@Timeout(60)
class SeveralLocksTests {
    private static final Resource A = Resource.of("account", "a");
    private static final Resource B = Resource.of("account", "b");
    private static final Resource C = Resource.of("account", "c");
    private static final LockOptions OPTIONS = LockOptions.defaults().withWaitAtMost(Duration.ofSeconds(10));
    private static final LockOptions NO_WAIT = OPTIONS.withWaitAtMost(Duration.ZERO);

    private final VirtualTime time = new VirtualTime();
    private final FaultyStore store = new FaultyStore(new LocalLeaseStore(time));
    private final DistributedLockManager locks = new LockManagerBuilder()
            .store(store)
            .timeSource(time)
            .scheduler(time)
            .executor(Runnable::run)
            .build();

    @Test
    void resourcesAreSortedAndDeduplicated() {
        Resource umlaut = Resource.of("account", "ä");
        Resource upperCase = Resource.of("account", "Z");
        Resource otherName = Resource.of("accounts", "0");

        assertThat(LockSet.of(List.of(otherName, umlaut, B, upperCase, A, B), OPTIONS)
                        .resources())
                .containsExactly(upperCase, A, B, umlaut, otherName);
    }

    @Test
    void callAcceptsUpToOneThousandResources() throws InterruptedException {
        List<Resource> tooMany = IntStream.rangeClosed(0, 1_000)
                .mapToObj(key -> Resource.of("seat", "" + key))
                .toList();
        assertThatThrownBy(() -> locks.acquireAll(tooMany)).hasMessageContaining("at most 1000");
        assertThatThrownBy(() -> locks.acquireAll(List.of())).hasMessageContaining("at least one");

        List<Resource> maximum = tooMany.subList(0, 1_000);
        locks.runAll(maximum, lease -> assertThat(lease.byResource()).hasSize(1_000));
        assertThat(locks.callAllAsync(
                        LockSet.of(maximum, OPTIONS),
                        lease -> CompletableFuture.completedFuture(
                                lease.byResource().size())))
                .isCompletedWithValue(1_000);
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void currentLeaseIsTheGroupExceptInsideNestedCall() throws InterruptedException {
        locks.runAll(List.of(B, A), group -> {
            assertThat(locks.current()).containsSame(group);
            assertThat(group.resource()).isEqualTo(A);
            locks.run(B, inner -> {
                assertThat(locks.current()).containsSame(inner);
                assertThat(inner.token()).isEqualTo(group.byResource().get(B).token());
            });
            assertThat(locks.current()).containsSame(group);
        });
        assertThat(locks.current()).isEmpty();
    }

    @Test
    void permitLeaseIsKeyedByRequestedResource() throws InterruptedException {
        locks.runAll(
                LockSet.of(A, OPTIONS.withPermits(3)),
                lease -> assertThat(lease.byResource()).containsOnlyKeys(A));
    }

    @Test
    void shortestTimeoutAppliesToAllResources() throws InterruptedException {
        Lease first = locks.acquire(A);
        locks.acquire(B);
        CompletableFuture<Lease> call = startBlockedCall(
                A, LockSet.of(List.of(A, B), resource -> resource.equals(A) ? OPTIONS : LockOptions.defaults()));

        time.advance(Duration.ofSeconds(7));
        first.close();
        awaitWaiter(B);
        time.advance(Duration.ofSeconds(3));
        // The waiter may set its timer only now
        while (!call.isDone()) {
            time.advance(Duration.ZERO);
        }

        assertThatThrownBy(call::join)
                .cause()
                .isInstanceOfSatisfying(
                        LockNotAcquiredException.class,
                        notAcquired -> assertThat(notAcquired.resource()).isEqualTo(B));
        assertThat(locks.status(A)).isEmpty();
    }

    @Test
    void waitSpentOnBusyLockIsNotReportedAsStoreOutage() throws InterruptedException {
        Lease first = locks.acquire(A);
        CompletableFuture<Lease> call = locks.acquireAllAsync(LockSet.of(List.of(A, B), OPTIONS));
        time.advance(Duration.ofMillis(9_999));
        store.onAcquire(FaultyStore.Fault.SILENT);
        first.close();

        time.advance(Duration.ofMillis(1));

        assertThatThrownBy(call::join)
                .cause()
                .hasMessageContaining("within 10000 ms")
                .hasMessageContaining("(1 of 2) took most of that time")
                .isInstanceOfSatisfying(
                        LockNotAcquiredException.class,
                        notAcquired ->
                                assertThat(notAcquired.reason()).isEqualTo(LockNotAcquiredException.Reason.BUSY));
    }

    @Test
    void leaseLossEndsWaitForRemainingResources() throws InterruptedException {
        locks.acquire(C);
        CompletableFuture<Lease> call = startBlockedCall(C, LockSet.of(List.of(A, B, C), OPTIONS));

        locks.revoke(A);

        assertThatThrownBy(call::join)
                .cause()
                .isInstanceOf(LeaseLostException.class)
                .hasNoSuppressedExceptions();
        assertThat(locks.locks())
                .singleElement()
                .extracting(LockStatus::resource, LockStatus::waiting)
                .containsExactly(C, 0);
    }

    @Test
    void interruptReleasesEarlierLocks() throws InterruptedException {
        locks.acquire(B);
        Thread.currentThread().interrupt();

        assertThatExceptionOfType(InterruptedException.class).isThrownBy(() -> locks.acquireAll(List.of(A, B)));

        assertThat(locks.status(A)).isEmpty();
    }

    @Test
    void minimumHoldAppliesOnlyToLocksThatWereUsed() throws InterruptedException {
        LockOptions withHold = NO_WAIT.withMinimumHold(Duration.ofMinutes(1));
        locks.acquire(C);

        locks.run(
                A,
                withHold,
                outer -> assertThatExceptionOfType(LockNotAcquiredException.class)
                        .isThrownBy(() -> locks.acquireAll(LockSet.of(List.of(A, B, C), withHold))));

        assertThat(locks.tryAcquire(A, NO_WAIT)).isEmpty();
        assertThat(locks.tryAcquire(B, NO_WAIT)).isPresent();
    }

    @Test
    void lockCanBeReenteredAnyNumberOfTimes() throws InterruptedException {
        locks.run(A, outer -> {
            for (int i = 0; i <= LossListeners.MAX_LISTENERS; i++) {
                locks.runAll(List.of(A, B), lease -> {});
            }
        });
    }

    @Test
    void closingOneLeaseEarlyDoesNotHideLossOfAnother() throws InterruptedException {
        Lease group = locks.acquireAll(List.of(A, B, C));
        List<Resource> reported = new ArrayList<>();
        group.onLost(loss -> reported.add(loss.resource()));
        group.byResource().get(A).close();

        locks.revoke(B);
        locks.revoke(C);

        assertThat(group.state()).isEqualTo(LeaseState.LOST);
        assertThatExceptionOfType(LeaseLostException.class).isThrownBy(group::ensureHeld);
        assertThat(reported).containsExactly(B);
    }

    @Test
    void interruptOnLossAppliesToAllResources() {
        LockSet lockSet = LockSet.of(
                List.of(A, B), resource -> resource.equals(A) ? OPTIONS.withOnLost(OnLost.INTERRUPT) : OPTIONS);

        assertThatExceptionOfType(LeaseLostException.class)
                .isThrownBy(() -> locks.runAll(lockSet, lease -> {
                    locks.revoke(B);
                    assertThat(Thread.currentThread().isInterrupted()).isTrue();
                }));

        assertThat(Thread.interrupted()).isFalse();
        assertThat(locks.current()).isEmpty();
    }

    private CompletableFuture<Lease> startBlockedCall(Resource busy, LockSet requested) {
        CompletableFuture<Lease> call = new CompletableFuture<>();
        new Thread(() -> {
                    try {
                        call.complete(locks.acquireAll(requested));
                    } catch (InterruptedException | RuntimeException failure) {
                        if (Thread.interrupted()) {
                            failure.addSuppressed(new AssertionError("The thread is left interrupted."));
                        }
                        call.completeExceptionally(failure);
                    }
                })
                .start();
        awaitWaiter(busy);
        return call;
    }

    private void awaitWaiter(Resource resource) {
        while (locks.status(resource).orElseThrow().waiting() == 0) {
            Thread.onSpinWait();
        }
    }
}
