package io.coordination.spring.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.WhenBusy;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockStatus;
import io.coordination.lock.OnLost;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;

@Tag("integration")
class ReactiveCallTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void lockIsNotAcquiredBeforeSubscription() {
        run((feed, locks, time) -> {
            AtomicInteger calls = new AtomicInteger();
            Mono<Integer> mono = feed.mono(() -> Mono.fromSupplier(calls::incrementAndGet));
            try (Lease otherLease = locks.acquire(Resource.named("feed"))) {
                otherLease.ensureHeld();
                assertThat(calls).hasValue(0);
            }
            assertThat(mono.block(TIMEOUT)).isEqualTo(1);
        });
    }

    @Test
    void eachSubscriptionRunsTheMethodUnderItsOwnLease() {
        run((feed, locks, time) -> {
            List<Long> tokens = new CopyOnWriteArrayList<>();
            AtomicInteger calls = new AtomicInteger();
            Flux<Integer> flux = feed.flux(() -> {
                int call = calls.incrementAndGet();
                return Flux.deferContextual(context -> {
                    tokens.add(context.get(Lease.class).token().value());
                    return Flux.just(call, call);
                });
            });
            assertThat(flux.collectList().block(TIMEOUT)).containsExactly(1, 1);
            assertThat(flux.collectList().block(TIMEOUT)).containsExactly(2, 2);
            assertThat(tokens).hasSize(2).doesNotHaveDuplicates();
            assertThat(locks.locks()).isEmpty();
        });
    }

    @Test
    void lockIsReleasedBeforeCompletionIsSignaled() {
        run((feed, locks, time) -> {
            AtomicInteger heldLockCountInMethod = new AtomicInteger();
            Supplier<Integer> heldLockCount = () -> locks.locks().size();
            assertThat(feed.mono(() -> Mono.fromSupplier(heldLockCount).doOnNext(heldLockCountInMethod::set))
                            .map(value -> heldLockCount.get())
                            .block(TIMEOUT))
                    .isZero();
            assertThat(heldLockCountInMethod).hasValue(1);
            StepVerifier.create(feed.flux(() -> Flux.range(0, 2)).concatWith(Mono.fromSupplier(heldLockCount)))
                    .expectNext(0, 1, 0)
                    .verifyComplete();
        });
    }

    @Test
    void errorReleasesTheLock() {
        run((feed, locks, time) -> {
            StepVerifier.create(feed.mono(() -> Mono.error(new IllegalStateException("publisher failed"))))
                    .verifyErrorMessage("publisher failed");
            StepVerifier.create(feed.flux(() -> {
                        throw new IllegalStateException("thrown");
                    }))
                    .verifyErrorMessage("thrown");
            StepVerifier.create(feed.mono(() -> null)).verifyError(IllegalStateException.class);
            assertThat(locks.locks()).isEmpty();
        });
    }

    @Test
    void cancellationReleasesTheLock() {
        run((feed, locks, time) -> {
            Disposable mono = feed.mono(Mono::never).subscribe();
            assertThat(locks.locks()).hasSize(1);
            mono.dispose();
            assertThat(locks.locks()).isEmpty();
            assertThat(feed.flux(() -> Flux.range(0, 100)).take(1).collectList().block(TIMEOUT))
                    .containsExactly(0);
            assertThat(locks.locks()).isEmpty();
        });
    }

    @Test
    void cancellationEndsTheWait() {
        run((feed, locks, time) -> {
            try (Lease otherLease = locks.acquire(Resource.named("feed"))) {
                otherLease.ensureHeld();
                Disposable subscription =
                        feed.monoWaitingForLock(() -> Mono.just(1)).subscribe();
                assertThat(countWaiters(locks)).isEqualTo(1);
                subscription.dispose();
                assertThat(countWaiters(locks)).isZero();
            }
            assertThat(locks.locks()).isEmpty();
        });
    }

    @Test
    void grantRacingWithCancellationIsReleased() {
        run((feed, locks, time) -> {
            for (int i = 0; i < 300; i++) {
                Lease otherLease = locks.acquire(Resource.named("feed"));
                Disposable subscription = feed.monoWaitingForLock(Mono::never).subscribe();
                CountDownLatch bothReady = new CountDownLatch(2);
                Disposable release = Schedulers.parallel().schedule(() -> {
                    rendezvous(bothReady);
                    otherLease.close();
                });
                rendezvous(bothReady);
                subscription.dispose();
                await().pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofMillis(1))
                        .until(() -> locks.locks().isEmpty());
                release.dispose();
            }
        });
    }

    @Test
    void waitingBlocksNoThread() {
        run((feed, locks, time) -> {
            AtomicReference<Object> result = new AtomicReference<>();
            Lease otherLease = locks.acquire(Resource.named("feed"));
            feed.monoWaitingForLock(() -> Mono.just(1)).subscribe(result::set);
            assertThat(result.get()).isNull();
            otherLease.close();
            await().until(() -> result.get() != null);
        });
    }

    @Test
    void nestedMethodInSameSubscriptionCanReenter() {
        run((feed, locks, time) -> {
            Mono<Boolean> nested = feed.mono(() -> Mono.deferContextual(outer -> feed.mono(() ->
                            Mono.deferContextual(inner -> Mono.just(inner.get(Lease.class)
                                    .token()
                                    .equals(outer.get(Lease.class).token()))))
                    .publishOn(Schedulers.parallel())));
            assertThat(nested.block(TIMEOUT)).isTrue();
            assertThat(locks.locks()).isEmpty();
        });
    }

    @Test
    void leaseInContextDoesNotAllowReentry() {
        run((feed, locks, time) -> {
            Lease otherLease = locks.acquire(Resource.named("feed"));
            StepVerifier.create(
                            feed.mono(() -> Mono.just(1)).contextWrite(context -> context.put(Lease.class, otherLease)))
                    .verifyError(LockNotAcquiredException.class);
            otherLease.close();
        });
    }

    @Test
    void busyLockFailsOrSkipsAsConfigured() {
        run((feed, locks, time) -> {
            try (Lease otherLease = locks.acquire(Resource.named("feed"))) {
                otherLease.ensureHeld();
                StepVerifier.create(feed.mono(() -> Mono.just(1))).verifyError(LockNotAcquiredException.class);
                StepVerifier.create(feed.skippedMono()).verifyComplete();
                StepVerifier.create(feed.skippedFlux()).verifyComplete();
            }
            locks.shutDown();
            StepVerifier.create(feed.skippedFlux()).verifyError(LockNotAcquiredException.class);
        });
    }

    @Test
    void lostLeaseFailsThePublisherOnCompletion() {
        run((feed, locks, time) -> {
            StepVerifier.create(feed.mono(() -> loseLease(time).thenReturn(1))).verifyError(LeaseLostException.class);
            StepVerifier.create(feed.flux(() -> loseLease(time).thenMany(Flux.just(1, 2))))
                    .expectNext(1, 2)
                    .verifyError(LeaseLostException.class);
        });
    }

    @Test
    void publisherErrorTakesPrecedenceOverLeaseLoss() {
        run((feed, locks, time) -> assertThatThrownBy(() -> feed.mono(
                                () -> loseLease(time).then(Mono.error(new IllegalStateException("publisher failed"))))
                        .block(TIMEOUT))
                .hasMessage("publisher failed")
                .satisfies(failure ->
                        assertThat(failure.getSuppressed()).hasAtLeastOneElementOfType(LeaseLostException.class)));
    }

    @Test
    void lostLeaseCancelsThePublisherWithOnLostInterrupt() {
        run((feed, locks, time) -> {
            AtomicReference<Lease> lease = new AtomicReference<>();
            AtomicInteger cancelled = new AtomicInteger();
            Mono<Integer> neverEnding = Mono.<Integer>deferContextual(context -> {
                        lease.set(context.get(Lease.class));
                        return Mono.never();
                    })
                    .doOnCancel(cancelled::incrementAndGet);
            StepVerifier.create(feed.monoInterruptedOnLoss(() -> neverEnding))
                    .expectSubscription()
                    .then(() -> time.expire(lease.get()))
                    .expectError(LeaseLostException.class)
                    .verify(TIMEOUT);
            assertThat(cancelled).hasValue(1);
            StepVerifier.create(feed.fluxInterruptedOnLoss(() -> Flux.just(1).concatWith(neverEnding)))
                    .expectNext(1)
                    .then(() -> time.expire(lease.get()))
                    .expectError(LeaseLostException.class)
                    .verify(TIMEOUT);
            assertThat(cancelled).hasValue(2);
            assertThat(locks.locks()).isEmpty();
        });
    }

    private static Mono<LeaseState> loseLease(OffsetTimeSource time) {
        return Mono.deferContextual(context -> {
            Lease lease = context.get(Lease.class);
            time.expire(lease);
            return Mono.just(lease.state());
        });
    }

    private static int countWaiters(DistributedLockManager locks) {
        return locks.locks().stream().mapToInt(LockStatus::waiting).sum();
    }

    private static void rendezvous(CountDownLatch bothReady) {
        bothReady.countDown();
        while (bothReady.getCount() > 0) {
            Thread.onSpinWait();
        }
    }

    private static void run(Scenario scenario) {
        LockContext.with(Feed.class, OffsetTimeSource.class).run(app -> {
            assertThat(app).hasNotFailed();
            scenario.run(
                    app.getBean(Feed.class),
                    app.getBean(DistributedLockManager.class),
                    app.getBean(OffsetTimeSource.class));
        });
    }

    private interface Scenario {
        void run(Feed feed, DistributedLockManager locks, OffsetTimeSource time) throws Exception;
    }

    static class Feed {

        @WithLock(name = "feed", waitAtMost = "0s")
        <T> Mono<T> mono(Supplier<Mono<T>> body) {
            return body.get();
        }

        @WithLock(name = "feed", waitAtMost = "0s")
        <T> Flux<T> flux(Supplier<Flux<T>> body) {
            return body.get();
        }

        @WithLock("feed")
        <T> Mono<T> monoWaitingForLock(Supplier<Mono<T>> body) {
            return body.get();
        }

        @WithLock(name = "feed", onLost = OnLost.INTERRUPT)
        <T> Mono<T> monoInterruptedOnLoss(Supplier<Mono<T>> body) {
            return body.get();
        }

        @WithLock(name = "feed", onLost = OnLost.INTERRUPT)
        <T> Flux<T> fluxInterruptedOnLoss(Supplier<Flux<T>> body) {
            return body.get();
        }

        @WithLock(name = "feed", waitAtMost = "0s", whenBusy = WhenBusy.SKIP)
        Mono<Integer> skippedMono() {
            return Mono.just(1);
        }

        @WithLock(name = "feed", waitAtMost = "0s", whenBusy = WhenBusy.SKIP)
        Flux<Integer> skippedFlux() {
            return Flux.just(1);
        }
    }
}
