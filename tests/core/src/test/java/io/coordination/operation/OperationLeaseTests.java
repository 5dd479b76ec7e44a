package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.SECOND;
import static io.coordination.operation.OperationsUnderTest.awaitReport;
import static io.coordination.operation.OperationsUnderTest.oneSlot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Verifies how long operations keep their leases, and which lease a rollback runs under. See also
 * {@link LockedOperationTests}.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OperationLeaseTests {

    private static final Resource SEAT = Resource.of("seat", "1");
    private static final LockOptions OPTIONS =
            LockOptions.defaults().withLease(Duration.ofSeconds(5)).withMaximumHold(Duration.ofSeconds(10));

    private final VirtualTime time = new VirtualTime();
    private final DistributedLockManager locks =
            new LockManagerBuilder().timeSource(time).scheduler(time).build();
    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final OperationsUnderTest ops = new OperationsUnderTest(
            time,
            oneSlot()
                    .locks(locks)
                    .workers(workers)
                    .defaultOptions(OperationOptions.defaults()
                            .withTimeout(null)
                            .withRollbackAttempts(1)
                            .withCancelGrace(Duration.ofMillis(1))));

    @AfterEach
    void close() {
        ops.close();
        locks.close();
        workers.shutdown();
    }

    private static FencingToken tokenOf(OperationContext context) {
        return context.lease().orElseThrow().token();
    }

    @Test
    void waitForLockCountsTowardTimeout() throws Exception {
        Lease other = locks.acquire(SEAT, OPTIONS.withMaximumHold(Duration.ofDays(1)));
        OperationHandle<Boolean> handle = ops.executor.submit(ops.loggingOperation("body")
                .withLock(SEAT, OPTIONS.withWaitAtMost(Duration.ofHours(1)))
                .withTimeout(SECOND)
                .withRollback(rollbackContext -> ops.log.add("undone")));
        time.advance(SECOND);
        assertThatThrownBy(handle::await).isInstanceOf(OperationTimeoutException.class);
        OperationReport report = awaitReport(handle);
        assertThat(report.body()).isEqualTo(BodyOutcome.NOT_STARTED);
        assertThat(report.attempts()).isZero();
        assertThat(ops.log).isEmpty();
        other.close();
    }

    @Test
    void allAttemptsRunUnderOneLease() throws Exception {
        AtomicReference<FencingToken> firstToken = new AtomicReference<>();
        OperationHandle<Boolean> handle = ops.executor.submit(Operation.of("retries", context -> {
                    if (context.attempt() == 1) {
                        firstToken.set(tokenOf(context));
                        throw new IllegalStateException("first");
                    }
                    return tokenOf(context).equals(firstToken.get());
                })
                .withLock(SEAT, OPTIONS)
                .withOptions(options -> options.withRetries(1, Duration.ZERO)));
        while (!handle.result().isDone()) {
            time.advance(Duration.ZERO);
        }
        assertThat(handle.await()).isTrue();
        awaitReport(handle);
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void nestedOperationsAndRollbacksUseOuterLease() {
        AtomicReference<FencingToken> outerToken = new AtomicReference<>();
        assertThatThrownBy(() -> ops.executor.execute(Operation.of("outer", context -> {
                            outerToken.set(tokenOf(context));
                            context.execute(Operation.of(
                                            "nested",
                                            nested -> ops.log.add(
                                                    "body " + tokenOf(nested).equals(outerToken.get())))
                                    .withRollback(rollbackContext -> {
                                        Lease lease = rollbackContext.lease();
                                        ops.log.add("undo "
                                                + (lease != null
                                                        && lease.token().equals(outerToken.get())));
                                    }));
                            throw new IllegalStateException("broken");
                        })
                        .withLock(SEAT, OPTIONS)))
                .hasMessage("broken");
        assertThat(ops.log).containsExactly("body true", "undo true");
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void lostLeaseOfNestedOperationIsReplacedForRollback() throws Exception {
        AtomicReference<FencingToken> nestedToken = new AtomicReference<>();
        OperationHandle<String> outer = ops.submitAndAwaitEntry(Operation.<String>of("outer", context -> {
            context.execute(Operation.of("nested", nested -> {
                        nestedToken.set(tokenOf(nested));
                        return 1;
                    })
                    .withLock(SEAT, OPTIONS)
                    .withRollback(rollbackContext -> {
                        Lease lease = rollbackContext.lease();
                        assertThat(lease).isNotNull();
                        lease.ensureHeld();
                        ops.log.add("undo " + (lease.token().compareTo(nestedToken.get()) > 0));
                    }));
            ops.blockUntilReleased();
            throw new IllegalStateException("broken");
        }));
        time.advance(Duration.ofSeconds(10));
        assertThat(outer.result()).isNotDone();
        ops.release();
        assertThatThrownBy(outer::await).hasMessage("broken");
        assertThat(awaitReport(outer).rollbackFailed()).isFalse();
        assertThat(ops.log).containsExactly("undo true");
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void operationsInRollbackUseTheReplacementLease() throws Exception {
        AtomicReference<FencingToken> lostToken = new AtomicReference<>();
        OperationHandle<String> handle = ops.submitAndAwaitEntry(Operation.of("holds too long", context -> {
                    lostToken.set(tokenOf(context));
                    return ops.blockUntilInterrupted();
                })
                .withLock(SEAT, OPTIONS)
                .withRollback(rollbackContext -> ops.executor.execute(Operation.of(
                        "undoes",
                        context ->
                                ops.log.add("later token " + (tokenOf(context).compareTo(lostToken.get()) > 0))))));
        time.advance(Duration.ofSeconds(10));
        assertThatThrownBy(handle::await).isInstanceOf(LeaseLostException.class);
        assertThat(awaitReport(handle).rollbackFailed()).isFalse();
        assertThat(ops.log).containsExactly("later token true");
    }

    @Test
    void minimumHoldOfExpiredLeaseDoesNotBlockRollback() throws Exception {
        OperationHandle<String> handle =
                ops.submitAndAwaitEntry(Operation.of("pauses", context -> ops.blockUntilInterrupted())
                        .withLock(
                                SEAT,
                                OPTIONS.withRenew(false)
                                        .withMinimumHold(Duration.ofHours(1))
                                        .withWaitAtMost(Duration.ZERO))
                        .withRollback(rollbackContext -> ops.log.add("undone")));
        time.advance(Duration.ofSeconds(5));
        assertThatThrownBy(handle::await).isInstanceOf(LeaseLostException.class);
        assertThat(awaitReport(handle).rollbackFailed()).isFalse();
        assertThat(ops.log).containsExactly("undone");
    }

    @Test
    void leaseReleasedByBodyIsReplacedForRollback() throws Exception {
        OperationHandle<String> handle = ops.executor.submit(Operation.<String>of("releases its lease", context -> {
                    context.lease().orElseThrow().close();
                    throw new IllegalStateException("broken");
                })
                .withLock(SEAT, OPTIONS)
                .withRollback(rollbackContext -> ops.log.add("undo " + (rollbackContext.lease() != null))));
        assertThatThrownBy(handle::await).hasMessage("broken");
        assertThat(awaitReport(handle).rollbackFailed()).isFalse();
        assertThat(ops.log).containsExactly("undo true");
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void asyncOperationIsCancelledWhenItsLeaseIsLost() throws Exception {
        CompletableFuture<String> stage = new CompletableFuture<>();
        OperationHandle<String> handle = ops.submitAndAwaitEntry(Operation.ofAsync("async", context -> {
                    ops.signalEntry();
                    return stage;
                })
                .withLock(SEAT, OPTIONS)
                .withRollback(rollbackContext ->
                        ops.log.add("undo " + rollbackContext.reason() + " " + rollbackContext.result())));
        assertThat(locks.locks()).hasSize(1);
        time.advance(Duration.ofSeconds(10));
        assertThatThrownBy(handle::await).isInstanceOf(LeaseLostException.class);
        assertThat(handle.settled()).isNotDone();
        stage.complete("late");
        OperationReport report = awaitReport(handle);
        assertThat(report.outcome()).isEqualTo(OperationOutcome.CANCELLED);
        assertThat(ops.log).singleElement().asString().startsWith("undo CANCELLED");
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void stuckBodyKeepsItsLeaseAfterExecutorCloses() throws Exception {
        OperationHandle<String> handle = ops.submitAndAwaitEntry(
                Operation.of("stays", context -> ops.blockUntilReleased()).withLock(SEAT, OPTIONS));
        ops.executor.close();
        assertThat(awaitReport(handle).body()).isEqualTo(BodyOutcome.STILL_RUNNING);
        assertThat(locks.locks()).hasSize(1);
        ops.release();
        workers.shutdown();
        assertThat(workers.awaitTermination(30, TimeUnit.SECONDS)).isTrue();
        assertThat(locks.locks()).isEmpty();
    }
}
