package io.coordination.spring.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.WhenBusy;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.OnLost;
import io.coordination.lock.Resource;
import io.coordination.spring.method.CallInterruptedException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.annotation.AliasFor;

@Tag("aop")
@Tag("integration")
class SynchronousCallTests {

    @Test
    void lockIsReleasedWhenMethodThrows() {
        LockContext.with(Desk.class).run(app -> {
            assertThatThrownBy(() -> app.getBean(Desk.class).run("1", () -> {
                        throw new IllegalStateException("method failed");
                    }))
                    .hasMessage("method failed");
            assertThat(app.getBean(DistributedLockManager.class).locks()).isEmpty();
        });
    }

    @Test
    void busyLockFailsCallWithoutRunningMethod() {
        LockContext.with(Desk.class).run(app -> {
            try (Lease competingLease =
                    app.getBean(DistributedLockManager.class).acquire(Resource.of("desk", "1"))) {
                competingLease.ensureHeld();
                assertThatThrownBy(() -> app.getBean(Desk.class).run("1", () -> "ran"))
                        .isInstanceOf(LockNotAcquiredException.class)
                        .hasMessageContaining("desk");
                assertThat(app.getBean(Desk.class).run("2", () -> "ran")).isEqualTo("ran");
            }
        });
    }

    @Test
    void nestedCallReentersSameLock() {
        LockContext.with(Desk.class).run(app -> {
            Desk desk = app.getBean(Desk.class);
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            Object tokens = desk.run(
                    "1",
                    () -> List.of(
                            locks.current().orElseThrow().token(),
                            desk.run("1", () -> locks.current().orElseThrow().token())));
            assertThat((List<?>) tokens)
                    .hasSize(2)
                    .satisfies(pair -> assertThat(pair.get(0)).isEqualTo(pair.get(1)));
            assertThat(locks.locks()).isEmpty();
        });
    }

    @Test
    void nameDefaultsToClassAndMethod() {
        LockContext.with(Desk.class)
                .run(app -> assertThat(app.getBean(Desk.class).unnamed()).isEqualTo(Resource.named("Desk.unnamed")));
    }

    @Test
    void namedSettingsOverrideAnnotationAndGlobalSettings() {
        LockContext.with(Desk.class)
                .withPropertyValues("coordination.locks.lease=3h", "coordination.locks.names.named.lease=6h")
                .run(app -> {
                    assertThat(app.getBean(Desk.class).plainLease())
                            .isBetween(Duration.ofHours(2), Duration.ofHours(3));
                    assertThat(app.getBean(Desk.class).annotatedLease())
                            .isBetween(Duration.ofMinutes(30), Duration.ofHours(1));
                    assertThat(app.getBean(Desk.class).namedLease())
                            .isBetween(Duration.ofHours(5), Duration.ofHours(6));
                });
    }

    @Test
    void nameCanComeFromProperty() {
        LockContext.with(Desk.class)
                .withPropertyValues("desk.lock=front desk")
                .run(app -> assertThat(app.getBean(Desk.class).withConfiguredName())
                        .isEqualTo(Resource.named("front desk")));
    }

    @Test
    void composedAnnotationIsSupported() {
        LockContext.with(Desk.class).run(app -> {
            assertThat(app.getBean(Desk.class).withComposedAnnotation("7")).isEqualTo(Resource.of("order", "7"));
            try (Lease competingLease =
                    app.getBean(DistributedLockManager.class).acquire(Resource.of("order", "7"))) {
                competingLease.ensureHeld();
                assertThat(app.getBean(Desk.class).withComposedAnnotationOrSkip("7"))
                        .isEmpty();
            }
        });
    }

    @Test
    void busyLockSkipsCallIfConfigured() {
        LockContext.with(Desk.class).run(app -> {
            try (Lease competingLease =
                    app.getBean(DistributedLockManager.class).acquire(Resource.named("skipped"))) {
                competingLease.ensureHeld();
                assertThat(app.getBean(Desk.class).skippedOptional()).isEmpty();
                app.getBean(Desk.class).skippedVoid();
                assertThat(app.getBean(Desk.class).hasRun()).isFalse();
            }
            assertThat(app.getBean(Desk.class).skippedOptional()).contains("ran");
        });
    }

    @Test
    void shutdownFailsCallInsteadOfSkipping() {
        LockContext.with(Desk.class).run(app -> {
            app.getBean(DistributedLockManager.class).shutDown();
            assertThatThrownBy(() -> app.getBean(Desk.class).skippedVoid())
                    .isInstanceOfSatisfying(
                            LockNotAcquiredException.class,
                            exception -> assertThat(exception.reason())
                                    .isEqualTo(LockNotAcquiredException.Reason.SHUT_DOWN));
        });
    }

    @Test
    void interruptIsThrownIfMethodDeclaresIt() {
        LockContext.with(Desk.class).run(app -> {
            try (Lease competingLease =
                    app.getBean(DistributedLockManager.class).acquire(Resource.named("wait"))) {
                competingLease.ensureHeld();
                Thread.currentThread().interrupt();
                assertThatThrownBy(() -> app.getBean(Desk.class).interruptible())
                        .isInstanceOf(InterruptedException.class);
                assertThat(Thread.interrupted()).isFalse();
            }
        });
    }

    @Test
    void interruptStatusIsKeptIfMethodDoesNotDeclareIt() {
        LockContext.with(Desk.class).run(app -> {
            try (Lease competingLease =
                    app.getBean(DistributedLockManager.class).acquire(Resource.named("wait"))) {
                competingLease.ensureHeld();
                Thread.currentThread().interrupt();
                assertThatThrownBy(() -> app.getBean(Desk.class).uninterruptible())
                        .isInstanceOf(CallInterruptedException.class)
                        .hasMessageContaining("\"wait\"")
                        .hasMessageContaining("Desk.uninterruptible was not run");
                assertThat(Thread.interrupted()).isTrue();
            }
        });
    }

    @Test
    void lostLeaseFailsCallThatReturnedNormally() {
        LockContext.with(Desk.class, OffsetTimeSource.class).run(app -> {
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            OffsetTimeSource time = app.getBean(OffsetTimeSource.class);
            assertThatThrownBy(() -> app.getBean(Desk.class).guarded(() -> {
                        time.expire(locks.current().orElseThrow());
                        return "returned";
                    }))
                    .isInstanceOf(LeaseLostException.class);
        });
    }

    @Test
    void methodExceptionTakesPrecedenceOverLostLease() {
        LockContext.with(Desk.class, OffsetTimeSource.class).run(app -> {
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            OffsetTimeSource time = app.getBean(OffsetTimeSource.class);
            assertThatThrownBy(() -> app.getBean(Desk.class).guarded(() -> {
                        time.expire(locks.current().orElseThrow());
                        throw new IllegalStateException("method failed");
                    }))
                    .hasMessage("method failed")
                    .satisfies(thrown -> assertThat(thrown.getSuppressed())
                            .hasSize(1)
                            .hasOnlyElementsOfType(LeaseLostException.class));
        });
    }

    @Test
    void lostLeaseInterruptsMethodIfConfigured() {
        LockContext.with(Desk.class, OffsetTimeSource.class).run(app -> {
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            OffsetTimeSource time = app.getBean(OffsetTimeSource.class);
            assertThatThrownBy(() -> app.getBean(Desk.class)
                            .runInterruptedOnLoss(
                                    () -> time.expire(locks.current().orElseThrow())))
                    .isInstanceOf(InterruptedException.class)
                    .satisfies(thrown -> assertThat(thrown.getSuppressed())
                            .hasSize(1)
                            .hasOnlyElementsOfType(LeaseLostException.class));
            assertThat(Thread.interrupted()).isFalse();
        });
    }

    @Test
    void tokenIncreasesWithEachCall() {
        LockContext.with(Desk.class).run(app -> {
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            Supplier<Object> token = () -> locks.current().orElseThrow().token();
            FencingToken first = (FencingToken) app.getBean(Desk.class).run("1", token);
            FencingToken second = (FencingToken) app.getBean(Desk.class).run("1", token);
            assertThat(second).isGreaterThan(first);
        });
    }

    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.METHOD)
    @WithLock(name = "order", waitAtMost = "0s")
    @interface OrderLock {

        @AliasFor(annotation = WithLock.class, attribute = "key")
        String order();

        @AliasFor(annotation = WithLock.class, attribute = "whenBusy")
        WhenBusy otherwise() default WhenBusy.FAIL;
    }

    static class Desk {

        private final ObjectProvider<DistributedLockManager> locks;
        private boolean ran;

        Desk(ObjectProvider<DistributedLockManager> locks) {
            this.locks = locks;
        }

        private Resource currentResource() {
            return locks.getObject().current().orElseThrow().resource();
        }

        boolean hasRun() {
            return ran;
        }

        @WithLock(name = "desk", key = "#id", waitAtMost = "0s")
        Object run(String id, Supplier<?> body) {
            return body.get();
        }

        private Duration remainingLeaseTime() {
            return locks.getObject().current().orElseThrow().remaining();
        }

        @WithLock("plain")
        Duration plainLease() {
            return remainingLeaseTime();
        }

        @WithLock(name = "annotated", lease = "1h")
        Duration annotatedLease() {
            return remainingLeaseTime();
        }

        @WithLock(name = "named", lease = "1h")
        Duration namedLease() {
            return remainingLeaseTime();
        }

        @WithLock
        Resource unnamed() {
            return currentResource();
        }

        @WithLock("${desk.lock:desk}")
        Resource withConfiguredName() {
            return currentResource();
        }

        @OrderLock(order = "#id")
        Resource withComposedAnnotation(String id) {
            return currentResource();
        }

        @OrderLock(order = "#id", otherwise = WhenBusy.SKIP)
        Optional<Resource> withComposedAnnotationOrSkip(String id) {
            return Optional.of(currentResource());
        }

        @WithLock(name = "skipped", waitAtMost = "0s", whenBusy = WhenBusy.SKIP)
        Optional<String> skippedOptional() {
            return Optional.of("ran");
        }

        @WithLock(name = "skipped", waitAtMost = "0s", whenBusy = WhenBusy.SKIP)
        void skippedVoid() {
            ran = true;
        }

        @WithLock("wait")
        void interruptible() throws InterruptedException {}

        @WithLock("wait")
        void uninterruptible() {}

        @WithLock("guarded")
        String guarded(Supplier<String> body) {
            return body.get();
        }

        @WithLock(name = "guarded", onLost = OnLost.INTERRUPT)
        void runInterruptedOnLoss(Runnable loseLease) throws InterruptedException {
            loseLease.run();
            new CountDownLatch(1).await();
        }
    }
}
