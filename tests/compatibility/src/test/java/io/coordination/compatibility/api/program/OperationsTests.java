package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.CoordinationException;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.operation.AsyncOperationBody;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.BodyOutcome;
import io.coordination.operation.Dependency;
import io.coordination.operation.DependencyFailedException;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationBody;
import io.coordination.operation.OperationCancelledException;
import io.coordination.operation.OperationDeadlockException;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationFailedException;
import io.coordination.operation.OperationHandle;
import io.coordination.operation.OperationOutcome;
import io.coordination.operation.OperationRejectedException;
import io.coordination.operation.OperationReport;
import io.coordination.operation.OperationState;
import io.coordination.operation.OperationTimeoutException;
import io.coordination.operation.Priority;
import io.coordination.operation.Rollback;
import io.coordination.operation.RollbackContext;
import io.coordination.operation.RollbackReport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the operation API with purchases that have several steps, each of which is rolled back if a later step fails.
 */
class OperationsTests {

    private static final class SoldOutException extends CoordinationException {

        private static final long serialVersionUID = 1L;

        SoldOutException() {
            super("All seats are sold.", null);
        }
    }

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final DistributedLockManager locks = DistributedLockManager.inThisJvm();
    private final AtomicOperationExecutor operations =
            new OperationExecutorBuilder().locks(locks).build();

    @AfterEach
    void close() {
        operations.close();
        locks.close();
    }

    @Test
    void failedPurchaseIsRolledBack() throws Exception {
        Rollback refund = rollbackContext -> {
            assertThat(rollbackContext)
                    .isEqualTo(new RollbackContext(
                            rollbackContext.id(),
                            rollbackContext.name(),
                            rollbackContext.reason(),
                            rollbackContext.body(),
                            rollbackContext.cause(),
                            rollbackContext.result(),
                            rollbackContext.attempt(),
                            rollbackContext.lease()));
            log.add("refund " + rollbackContext.reason() + " " + rollbackContext.body());
        };
        OperationHandle<String> purchase = operations.submit(Operation.<String>of("purchase", context -> {
                    context.execute(
                            Operation.of("charge", charge -> log.add("charge")).withRollback(refund));
                    throw new SoldOutException();
                })
                .withId("order-17")
                .withKey("ada")
                .withPriority(Priority.HIGH)
                .withTimeout(Duration.ofSeconds(30))
                .withLock(Resource.of("seat", "A-12"), LockOptions.defaults()));

        assertThatExceptionOfType(SoldOutException.class).isThrownBy(purchase::await);
        OperationReport report = purchase.settled().get();

        assertThat(log).containsExactly("charge", "refund OUTER_FAILED SUCCEEDED");
        assertThat(report)
                .isEqualTo(new OperationReport(
                        report.id(),
                        report.name(),
                        report.priority(),
                        report.outcome(),
                        report.body(),
                        report.attempts(),
                        report.waited(),
                        report.ran(),
                        report.failure(),
                        report.rollbacks(),
                        report.within(),
                        report.endedAt()));
        assertThat(report.outcome()).isEqualTo(OperationOutcome.FAILED);
        assertThat(report.body()).isEqualTo(BodyOutcome.FAILED);
        assertThat(report.late() || report.rollbackFailed()).isFalse();
        RollbackReport rollback = report.rollbacks().get(0);
        assertThat(rollback)
                .isEqualTo(new RollbackReport(
                        rollback.id(),
                        rollback.name(),
                        rollback.attempts(),
                        rollback.took(),
                        rollback.timedOut(),
                        rollback.failure()));
        assertThat(purchase.state()).isEqualTo(OperationState.SETTLED);
        assertThat(purchase.id() + " " + purchase.name()).isEqualTo("order-17 purchase");
        assertThat(purchase.result()).isCompletedExceptionally();
    }

    @Test
    void bodyHasAccessToItsOperation() throws Exception {
        OperationBody<String> body = context -> {
            assertThat(operations.current()).isPresent();
            assertThat(operations.find(context.id())).isPresent();
            assertThat(context.attempt()).isOne();
            assertThat(context.isCancelled()).isFalse();
            assertThat(context.cancellation()).isNull();
            assertThat(context.remaining()).isPresent();
            assertThat(context.lease()).isEmpty();
            context.onCancel(() -> log.add("cancelled"));
            AsyncOperationBody<String> print = printContext -> CompletableFuture.completedFuture("printed");
            return context.name() + " " + context.id() + " "
                    + context.start(Operation.ofAsync("print", print)).await();
        };
        assertThat(operations.execute(Operation.of("issue", body).withId("17"))).isEqualTo("issue 17 printed");
        assertThat(operations.start(Operation.of("issue", body).withId("18")).await())
                .isEqualTo("issue 18 printed");
        try (AtomicOperationExecutor defaultExecutor = AtomicOperationExecutor.create()) {
            Operation<String> sell = Operation.of("sell", context -> "sold");
            assertThat(defaultExecutor.execute(sell)).isEqualTo("sold");
            defaultExecutor.execute(Operation.group("both", List.of(sell.withId("1"), sell.withId("2"))));
        }
    }

    @Test
    void operationsRunAfterTheirDependencies() throws Exception {
        Operation<String> charge = Operation.of("charge", context -> "charged");
        List<OperationHandle<?>> handles = operations.submitAll(List.of(
                charge.withId("b").dependsOn("a"),
                charge.withId("a"),
                charge.withId("c").dependsOn(List.of(Dependency.onSuccessOf("a"), Dependency.onEndOf("b")))));
        for (OperationHandle<?> handle : handles) {
            assertThat(handle.await()).isEqualTo("charged");
        }
        Operation<String> last = charge.withId("c")
                .withKey("key")
                .dependsOn("a")
                .withOptions(options -> options.withPriority(Priority.LOW));
        assertThat(last.name() + last.id() + last.key()).isEqualTo("chargeckey");
        assertThat(last.options(operations.defaultOptions()).priority()).isEqualTo(Priority.LOW);
        Dependency dependency = last.dependencies().get(0);
        assertThat(dependency).isEqualTo(new Dependency(dependency.id(), dependency.requirement()));
        assertThat(dependency.requirement())
                .isEqualTo(Dependency.Requirement.SUCCEEDED)
                .isNotEqualTo(Dependency.Requirement.COMPLETED);
        assertThat(last.dependencies())
                .hasSizeLessThan(Operation.MOST_DEPENDENCIES)
                .containsExactly(Dependency.onSuccessOf("a"));
    }

    @Test
    void eachFailureKindHasItsOwnException() throws Exception {
        assertThatExceptionOfType(OperationFailedException.class)
                .isThrownBy(() -> operations.execute(Operation.of("print", context -> {
                    throw new IOException("no paper");
                })));
        CountDownLatch neverReleased = new CountDownLatch(1);
        Operation<String> stuck = Operation.of("stuck", context -> {
            neverReleased.await();
            return "never";
        });
        assertThatExceptionOfType(OperationTimeoutException.class)
                .isThrownBy(() -> operations.execute(stuck.withId("late").withTimeout(Duration.ofMillis(1))))
                .satisfies(timeout -> {
                    assertThat(timeout.id()).isEqualTo("late");
                    assertThat(timeout.elapsed()).isPositive();
                    assertThat(timeout.phase()).isEqualTo(OperationTimeoutException.Phase.RUNNING);
                });
        assertThatExceptionOfType(DependencyFailedException.class)
                .isThrownBy(() -> operations.execute(stuck.dependsOn("late")))
                .satisfies(skipped -> assertThat(skipped.path()).contains("late"));

        OperationHandle<String> running = operations.submit(stuck.withId("running"));
        assertThatExceptionOfType(OperationRejectedException.class)
                .isThrownBy(() -> operations.submit(stuck.withId("running")))
                .satisfies(duplicate -> {
                    assertThat(duplicate.id()).isEqualTo("running");
                    assertThat(duplicate.reason()).isEqualTo(OperationRejectedException.Reason.DUPLICATE);
                    assertThat(duplicate.path()).isEmpty();
                });
        operations.submit(stuck.withId("queued"));
        assertThat(operations.cancelQueued("closed today")).isOne();
        assertThat(running.cancel("closed today")).isTrue();
        assertThatExceptionOfType(OperationCancelledException.class)
                .isThrownBy(running::await)
                .satisfies(cancelled -> assertThat(cancelled.id()).isEqualTo("running"));
        operations.shutDown().join();
    }

    @Test
    void circularWaitThrowsDeadlockException() {
        Operation<Object> inner = Operation.of(
                "inner", context -> operations.find("outer").orElseThrow().await());
        Operation<Object> outer =
                Operation.of("outer", context -> operations.submit(inner).await());
        assertThatExceptionOfType(OperationDeadlockException.class)
                .isThrownBy(() -> operations.execute(outer.withId("outer")))
                .satisfies(deadlock -> assertThat(deadlock.path()).contains("outer"));
    }
}
