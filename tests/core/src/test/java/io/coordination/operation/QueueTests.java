package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.SECOND;
import static io.coordination.operation.OperationsUnderTest.awaitReport;
import static io.coordination.operation.OperationsUnderTest.oneSlot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.operation.OperationRejectedException.Reason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests queue order, waiting for capacity and the retention of ids, in virtual time. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class QueueTests {

    private static final Duration HOUR = Duration.ofHours(1);

    private OperationsUnderTest ops = new OperationsUnderTest();

    @AfterEach
    void close() {
        ops.close();
    }

    private static OperationExecutorBuilder builderThatWaitsWhenFull() {
        return oneSlot()
                .queueCapacity(1)
                .reservedForCritical(0)
                .whenFull(WhenFull.WAIT)
                .offerTimeout(Duration.ofDays(1));
    }

    /** Submits the operation on a separate thread, and returns once that thread is waiting for capacity. */
    private Thread submitAndAwaitBlocking(Operation<?> operation, CompletableFuture<Object> outcome) {
        Thread submitter = new Thread(() -> {
            try {
                outcome.complete(ops.executor.submit(operation));
            } catch (OperationRejectedException rejection) {
                outcome.complete(rejection.reason() + " interrupted "
                        + Thread.currentThread().isInterrupted());
            }
        });
        submitter.start();
        while (submitter.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        return submitter;
    }

    private void assertRejected(Operation<?> operation, Reason reason) {
        assertThatThrownBy(() -> ops.executor.submit(operation))
                .isInstanceOfSatisfying(
                        OperationRejectedException.class,
                        rejection -> assertThat(rejection.reason()).isEqualTo(reason));
    }

    @Test
    void timeoutExcludesTheWaitForCapacity() throws Exception {
        ops = new OperationsUnderTest(builderThatWaitsWhenFull().concurrency(3));
        ops.executor.submit(ops.loggingOperation("before").withId("before")).await();
        ops.executor.submit(Operation.of("holds the key", context -> ops.blockUntilReleased())
                .withKey("k")
                .withTimeout(null));
        OperationHandle<?> queued =
                ops.executor.submit(ops.loggingOperation("queued").withKey("k"));
        CompletableFuture<Object> outcome = new CompletableFuture<>();
        submitAndAwaitBlocking(
                Operation.of(
                                "waited",
                                context -> ops.log.add(
                                        "remaining " + context.remaining().orElseThrow()))
                        .dependsOn("before")
                        .withTimeout(SECOND),
                outcome);
        ops.time.advance(Duration.ofMinutes(5));
        queued.cancel("frees capacity");
        assertThat(outcome.get(30, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(
                        OperationHandle.class,
                        handle -> assertThat(handle.result().join()).isEqualTo(true));
        assertThat(ops.log).containsExactly("before", "remaining PT1S");
    }

    @Test
    void waitForCapacityCanBeInterrupted() throws Exception {
        ops = new OperationsUnderTest(builderThatWaitsWhenFull());
        ops.occupySlot();
        ops.executor.submit(ops.loggingOperation("queued"));
        CompletableFuture<Object> outcome = new CompletableFuture<>();
        submitAndAwaitBlocking(ops.loggingOperation("too many"), outcome).interrupt();
        assertThat(outcome.get(30, TimeUnit.SECONDS)).isEqualTo("QUEUE_FULL interrupted true");
    }

    @Test
    void idIsRetainedForTheConfiguredTime() throws Exception {
        ops = new OperationsUnderTest(oneSlot().remember(10, HOUR));
        awaitReport(ops.executor.submit(ops.loggingOperation("first").withId("first")));
        ops.time.advance(HOUR);
        assertThat(ops.executor
                        .submit(ops.loggingOperation("in time").dependsOn("first"))
                        .await())
                .isTrue();
        ops.time.advance(Duration.ofNanos(1));
        assertRejected(ops.loggingOperation("too late").dependsOn("first"), Reason.UNKNOWN_DEPENDENCY);
    }

    @Test
    void oldestIdsAreEvictedFirst() throws Exception {
        ops = new OperationsUnderTest(oneSlot().remember(2, HOUR));
        for (String id : new String[] {"a", "b", "c"}) {
            awaitReport(ops.executor.submit(ops.loggingOperation(id).withId(id)));
        }
        assertThat(ops.executor.counts().remembered()).isEqualTo(2);
        assertRejected(ops.loggingOperation("on a").dependsOn("a"), Reason.UNKNOWN_DEPENDENCY);
        assertThat(ops.executor
                        .submit(ops.loggingOperation("on b").dependsOn("b", "c"))
                        .await())
                .isTrue();
    }

    @Test
    void generatedIdIsRetainedOnlyIfItWasRead() throws Exception {
        awaitReport(ops.executor.submit(ops.loggingOperation("id not read")));
        assertThat(ops.executor.counts().remembered()).isZero();
        OperationHandle<Boolean> first = ops.executor.submit(ops.loggingOperation("first"));
        awaitReport(first);
        OperationHandle<String> second = ops.occupySlot();
        OperationHandle<Boolean> after =
                ops.executor.submit(ops.loggingOperation("after").dependsOn(first.id(), second.id()));
        ops.release();
        assertThat(after.await()).isTrue();
        assertThat(ops.executor
                        .submit(ops.loggingOperation("later").dependsOn(first.id(), second.id()))
                        .await())
                .isTrue();
    }

    @Test
    void oneSlotIsReservedForCriticalOperations() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder().concurrency(2));
        ops.occupySlot();
        OperationHandle<Boolean> high =
                ops.executor.submit(ops.loggingOperation("high").withPriority(Priority.HIGH));
        assertThat(ops.executor
                        .submit(ops.loggingOperation("critical").withPriority(Priority.CRITICAL))
                        .await())
                .isTrue();
        assertThat(high.state()).isEqualTo(OperationState.QUEUED);
        ops.release();
        assertThat(high.await()).isTrue();
    }

    @Test
    void withoutAgingPrioritiesAreStrict() throws Exception {
        ops = new OperationsUnderTest(oneSlot().agingInterval(Duration.ZERO));
        ops.occupySlot();
        OperationHandle<?> low = ops.executor.submit(ops.loggingOperation("low").withPriority(Priority.LOW));
        ops.time.advance(Duration.ofDays(100));
        ops.executor.submit(ops.loggingOperation("medium"));
        ops.executor.submit(ops.loggingOperation("high").withPriority(Priority.HIGH));
        ops.release();
        awaitReport(low);
        assertThat(ops.log).containsExactly("high", "medium", "low");
    }

    @Test
    void dependencyInheritsTheHighestDependentPriority() throws Exception {
        ops.occupySlot();
        ops.executor.submit(ops.loggingOperation("first").withId("first").withPriority(Priority.LOW));
        ops.executor.submit(ops.loggingOperation("medium"));
        OperationHandle<?> critical = ops.executor.submit(
                ops.loggingOperation("critical").dependsOn("first").withPriority(Priority.CRITICAL));
        OperationHandle<?> low = ops.executor.submit(ops.loggingOperation("low").withPriority(Priority.LOW));
        assertThat(ops.executor.operations())
                .extracting(OperationStatus::name)
                .containsExactly("occupies", "first", "medium", "low", "critical");
        ops.release();
        awaitReport(critical);
        awaitReport(low);
        assertThat(ops.log).containsExactly("first", "critical", "medium", "low");
    }

    @Test
    void criticalOperationEvictsOthersButIsNeverEvicted() throws Exception {
        ops = new OperationsUnderTest(
                oneSlot().queueCapacity(1).reservedForCritical(0).whenFull(WhenFull.EVICT_LOWEST));
        ops.occupySlot();
        OperationHandle<?> high =
                ops.executor.submit(ops.loggingOperation("high").withPriority(Priority.HIGH));
        OperationHandle<?> critical =
                ops.executor.submit(ops.loggingOperation("critical").withPriority(Priority.CRITICAL));
        assertThat(awaitReport(high).outcome()).isEqualTo(OperationOutcome.EVICTED);
        assertRejected(ops.loggingOperation("also critical").withPriority(Priority.CRITICAL), Reason.QUEUE_FULL);
        assertThat(critical.state()).isEqualTo(OperationState.QUEUED);
    }

    @Test
    void batchHonorsTheDuplicatePolicyOfEachOperation() throws Exception {
        ops.occupySlot();
        OperationHandle<Boolean> first =
                ops.executor.submit(ops.loggingOperation("first").withId("x"));
        List<OperationHandle<?>> handles = ops.executor.submitAll(List.of(
                ops.loggingOperation("joins")
                        .withId("x")
                        .withOptions(options -> options.withWhenDuplicate(WhenDuplicate.JOIN)),
                ops.loggingOperation("after").dependsOn("x")));
        assertThat((Object) handles.get(0)).isSameAs(first);
        ops.release();
        awaitReport(handles.get(1));
        assertThat(ops.log).containsExactly("first", "after");
    }

    @Test
    void queueIsBlockedWhenAbandonedBodiesHoldAllSlots() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder().concurrency(2));
        Operation<String> uninterruptible = Operation.of("stubborn", context -> ops.blockUntilReleased())
                .withTimeout(SECOND)
                .withOptions(options -> options.withCancelGrace(Duration.ZERO));
        ops.submitAndAwaitEntry(uninterruptible);
        ops.executor.submit(ops.loggingOperation("queued"));
        assertThat(ops.executor.counts().blocked()).isFalse();
        ops.time.advance(SECOND);
        ops.time.advance(SECOND);
        assertThat(ops.executor.counts().blocked()).isTrue();
        // Critical operations can still use the other slot.
        assertThat(ops.executor
                        .submit(ops.loggingOperation("critical").withPriority(Priority.CRITICAL))
                        .await())
                .isTrue();
        assertThat(ops.executor.cancelQueued("no longer needed")).isEqualTo(1);
        assertThat(ops.executor.counts().blocked()).isFalse();

        ops.submitAndAwaitEntry(uninterruptible.withPriority(Priority.CRITICAL));
        ops.executor.submit(ops.loggingOperation("critical as well").withPriority(Priority.CRITICAL));
        assertThat(ops.executor.counts().blocked()).isFalse();
        ops.time.advance(SECOND);
        ops.time.advance(SECOND);
        assertThat(ops.executor.counts().blocked()).isTrue();
    }
}
