package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.oneSlot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests operations that hold a lock. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LockedOperationTests {

    private static final Resource SEAT = Resource.of("seat", "1");
    private static final LockOptions OPTIONS =
            LockOptions.defaults().withLease(Duration.ofSeconds(5)).withMaximumHold(Duration.ofSeconds(10));

    private final VirtualTime time = new VirtualTime();
    private final DistributedLockManager locks =
            new LockManagerBuilder().timeSource(time).scheduler(time).build();
    private final AtomicOperationExecutor executor =
            oneSlot().timeSource(time).scheduler(time).locks(locks).build();
    private final List<String> log = Collections.synchronizedList(new ArrayList<>());

    @AfterEach
    void close() {
        executor.close();
        locks.close();
    }

    @Test
    void leaseIsHeldDuringBodyAndRollback() {
        assertThatThrownBy(() -> executor.execute(Operation.<String>of("sell", context -> {
                            log.add("body " + locks.current().isPresent() + " " + hasLease(context));
                            throw new IllegalStateException("sold out");
                        })
                        .withLock(SEAT, OPTIONS)
                        .withRollback(context ->
                                log.add("rollback " + locks.current().isPresent() + " " + (context.lease() != null)))))
                .hasMessage("sold out");
        assertThat(log).containsExactly("body true true", "rollback true true");
        assertThat(locks.locks()).isEmpty();
    }

    private static boolean hasLease(OperationContext context) {
        return context.lease().isPresent();
    }

    @Test
    void lostLeaseCancelsBodyAndRollbackGetsNewLease() throws Exception {
        CountDownLatch bodyStarted = new CountDownLatch(1);
        AtomicReference<FencingToken> firstToken = new AtomicReference<>();
        OperationHandle<String> handle = executor.submit(Operation.<String>of("sell", context -> {
                    firstToken.set(context.lease().orElseThrow().token());
                    bodyStarted.countDown();
                    new CountDownLatch(1).await();
                    return "never";
                })
                .withTimeout(null)
                .withLock(SEAT, OPTIONS)
                .withRollback(context -> {
                    Lease lease = context.lease();
                    assertThat(lease).isNotNull();
                    lease.ensureHeld();
                    log.add("undone " + (lease.token().compareTo(firstToken.get()) > 0) + " " + context.reason());
                }));
        bodyStarted.await();
        time.advance(Duration.ofSeconds(10));
        assertThatThrownBy(handle::await).isInstanceOf(LeaseLostException.class);
        OperationReport report = handle.settled().get(30, TimeUnit.SECONDS);
        assertThat(report.outcome()).isEqualTo(OperationOutcome.CANCELLED);
        assertThat(report.rollbackFailed()).isFalse();
        assertThat(log).containsExactly("undone true CANCELLED");
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void rollbackWithoutLeaseIsReportedAsFailed() throws Exception {
        CountDownLatch bodyStarted = new CountDownLatch(1);
        OperationHandle<String> handle = executor.submit(Operation.<String>of("sell", context -> {
                    bodyStarted.countDown();
                    new CountDownLatch(1).await();
                    return "never";
                })
                .withTimeout(null)
                .withOptions(options -> options.withRollbackAttempts(1))
                .withLock(SEAT, OPTIONS.withWaitAtMost(Duration.ZERO))
                .withRollback(context -> log.add("undone")));
        bodyStarted.await();
        // Another caller is waiting for the lease, and acquires it before the rollback starts
        CompletableFuture<Lease> other = locks.acquireAsync(
                SEAT, OPTIONS.withWaitAtMost(Duration.ofDays(1)).withMaximumHold(Duration.ofDays(1)));
        time.advance(Duration.ofSeconds(10));
        OperationReport report = handle.settled().get(30, TimeUnit.SECONDS);
        assertThat(log).isEmpty();
        assertThat(report.rollbacks()).singleElement().satisfies(rollback -> {
            assertThat(rollback.attempts()).isZero();
            assertThat(rollback.failure()).isInstanceOf(LockNotAcquiredException.class);
        });
        other.get(30, TimeUnit.SECONDS).close();
    }

    @Test
    void busyLockFailsOperationWithoutRollback() throws Exception {
        Lease other = locks.acquire(SEAT, OPTIONS);
        OperationHandle<Boolean> handle = executor.submit(Operation.of("sell", context -> log.add("body"))
                .withLock(SEAT, OPTIONS.withWaitAtMost(Duration.ZERO))
                .withRollback(context -> log.add("undone")));
        assertThatThrownBy(handle::await).isInstanceOf(LockNotAcquiredException.class);
        OperationReport report = handle.settled().get(30, TimeUnit.SECONDS);
        assertThat(report.body()).isEqualTo(BodyOutcome.NOT_STARTED);
        assertThat(log).isEmpty();
        other.close();
    }

    @Test
    void nestedLeaseIsKeptWhileRollbackIsPossible() throws Exception {
        executor.execute(Operation.of("outer", outer -> {
            outer.execute(Operation.of("inner", inner -> "inner")
                    .withLock(SEAT, OPTIONS)
                    .withRollback(context -> log.add("undone")));
            log.add("held " + locks.locks().size());
            outer.execute(
                    Operation.of("without rollback", inner -> "inner").withLock(Resource.named("other"), OPTIONS));
            log.add("held " + locks.locks().size());
            return "done";
        }));
        assertThat(log).containsExactly("held 1", "held 1");
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void executorWithoutLockManagerRejectsLocks() {
        try (AtomicOperationExecutor executorWithoutLocks = oneSlot().build()) {
            assertThatThrownBy(() -> executorWithoutLocks.execute(
                            Operation.of("sell", context -> "sold").withLock(SEAT, OPTIONS)))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("sell")
                    .hasMessageContaining("OperationExecutorBuilder.locks");
        }
    }
}
