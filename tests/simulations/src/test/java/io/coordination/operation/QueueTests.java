package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.SECOND;
import static io.coordination.operation.OperationsUnderTest.report;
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

    private static OperationExecutorBuilder waitsForRoom() {
        return new OperationExecutorBuilder()
                .queueCapacity(1)
                .reservedForCritical(0)
                .whenFull(WhenFull.WAIT)
                .offerTimeout(Duration.ofDays(1));
    }

    /** Submits the operation on a separate thread, and returns once that thread is waiting for capacity. */
    private Thread submitWaiting(Operation<?> operation, CompletableFuture<Object> told) {
        Thread submitter = new Thread(() -> {
            try {
                told.complete(ops.executor.submit(operation));
            } catch (OperationRejectedException refused) {
                told.complete(refused.reason() + " interrupted "
                        + Thread.currentThread().isInterrupted());
            }
        });
        submitter.start();
        while (submitter.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        return submitter;
    }

    private void assertReason(Operation<?> operation, Reason reason) {
        assertThatThrownBy(() -> ops.executor.submit(operation))
                .isInstanceOfSatisfying(
                        OperationRejectedException.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
    }

    @Test
    void theTimeOfOneThatWaitedForRoomBeginsWithItsTurn() throws Exception {
        ops = new OperationsUnderTest(waitsForRoom().concurrency(3));
        ops.executor.submit(ops.logs("before").withId("before")).await();
        ops.executor.submit(Operation.of("holds the key", context -> ops.stay())
                .withKey("k")
                .withTimeout(null));
        OperationHandle<?> queued = ops.executor.submit(ops.logs("queued").withKey("k"));
        CompletableFuture<Object> told = new CompletableFuture<>();
        submitWaiting(
                Operation.of(
                                "waited",
                                context -> ops.log.add(
                                        "left " + context.remaining().orElseThrow()))
                        .dependsOn("before")
                        .withTimeout(SECOND),
                told);
        ops.time.advance(Duration.ofMinutes(5));
        queued.cancel("frees capacity");
        assertThat(told.get(30, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(
                        OperationHandle.class,
                        handle -> assertThat(handle.result().join()).isEqualTo(true));
        assertThat(ops.log).containsExactly("before", "left PT1S");
    }

    @Test
    void whoWaitsForRoomMayBeInterrupted() throws Exception {
        ops = new OperationsUnderTest(waitsForRoom());
        ops.occupy();
        ops.executor.submit(ops.logs("queued"));
        CompletableFuture<Object> told = new CompletableFuture<>();
        submitWaiting(ops.logs("too many"), told).interrupt();
        assertThat(told.get(30, TimeUnit.SECONDS)).isEqualTo("QUEUE_FULL interrupted true");
    }

    @Test
    void anIdIsRememberedForItsTime() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder().remember(10, HOUR));
        report(ops.executor.submit(ops.logs("first").withId("first")));
        ops.time.advance(HOUR);
        assertThat(ops.executor.submit(ops.logs("in time").dependsOn("first")).await())
                .isTrue();
        ops.time.advance(Duration.ofNanos(1));
        assertReason(ops.logs("too late").dependsOn("first"), Reason.UNKNOWN_DEPENDENCY);
    }

    @Test
    void theOldestIdsAreForgottenFirst() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder().remember(2, HOUR));
        for (String id : new String[] {"a", "b", "c"}) {
            report(ops.executor.submit(ops.logs(id).withId(id)));
        }
        assertThat(ops.executor.counts().remembered()).isEqualTo(2);
        assertReason(ops.logs("on a").dependsOn("a"), Reason.UNKNOWN_DEPENDENCY);
        assertThat(ops.executor.submit(ops.logs("on b").dependsOn("b", "c")).await())
                .isTrue();
    }

    @Test
    void anIdOfItsOwnIsRememberedIfItIsAskedForBeforeOrAfterTheEnd() throws Exception {
        report(ops.executor.submit(ops.logs("id not read")));
        assertThat(ops.executor.counts().remembered()).isZero();
        OperationHandle<Boolean> first = ops.executor.submit(ops.logs("first"));
        report(first);
        OperationHandle<String> second = ops.occupy();
        OperationHandle<Boolean> after = ops.executor.submit(ops.logs("after").dependsOn(first.id(), second.id()));
        ops.letGo();
        assertThat(after.await()).isTrue();
        assertThat(ops.executor
                        .submit(ops.logs("later").dependsOn(first.id(), second.id()))
                        .await())
                .isTrue();
    }

    @Test
    void oneSlotIsKeptForCriticalOnes() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder().concurrency(2));
        ops.occupy();
        OperationHandle<Boolean> high = ops.executor.submit(ops.logs("high").withPriority(Priority.HIGH));
        assertThat(ops.executor
                        .submit(ops.logs("critical").withPriority(Priority.CRITICAL))
                        .await())
                .isTrue();
        assertThat(high.state()).isEqualTo(OperationState.QUEUED);
        ops.letGo();
        assertThat(high.await()).isTrue();
    }

    @Test
    void withoutAgingPrioritiesAreStrict() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder().agingInterval(Duration.ZERO));
        ops.occupy();
        OperationHandle<?> low = ops.executor.submit(ops.logs("low").withPriority(Priority.LOW));
        ops.time.advance(Duration.ofDays(100));
        ops.executor.submit(ops.logs("medium"));
        ops.executor.submit(ops.logs("high").withPriority(Priority.HIGH));
        ops.letGo();
        report(low);
        assertThat(ops.log).containsExactly("high", "medium", "low");
    }

    @Test
    void whatOthersDependOnIsAsUrgentAsTheMostUrgentOfThem() throws Exception {
        ops.occupy();
        ops.executor.submit(ops.logs("first").withId("first").withPriority(Priority.LOW));
        ops.executor.submit(ops.logs("medium"));
        OperationHandle<?> critical =
                ops.executor.submit(ops.logs("critical").dependsOn("first").withPriority(Priority.CRITICAL));
        OperationHandle<?> low = ops.executor.submit(ops.logs("low").withPriority(Priority.LOW));
        assertThat(ops.executor.operations())
                .extracting(OperationStatus::name)
                .containsExactly("occupies", "first", "medium", "low", "critical");
        ops.letGo();
        report(critical);
        report(low);
        assertThat(ops.log).containsExactly("first", "critical", "medium", "low");
    }

    @Test
    void aCriticalOneMakesRoomForNoneAndEvictsTheLeastUrgent() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder()
                .queueCapacity(1)
                .reservedForCritical(0)
                .whenFull(WhenFull.EVICT_LOWEST));
        ops.occupy();
        OperationHandle<?> high = ops.executor.submit(ops.logs("high").withPriority(Priority.HIGH));
        OperationHandle<?> critical = ops.executor.submit(ops.logs("critical").withPriority(Priority.CRITICAL));
        assertThat(report(high).outcome()).isEqualTo(OperationOutcome.EVICTED);
        assertReason(ops.logs("also critical").withPriority(Priority.CRITICAL), Reason.QUEUE_FULL);
        assertThat(critical.state()).isEqualTo(OperationState.QUEUED);
    }

    @Test
    void allOfABatchJoinOrReplaceAsTheySay() throws Exception {
        ops.occupy();
        OperationHandle<Boolean> first = ops.executor.submit(ops.logs("first").withId("x"));
        List<OperationHandle<?>> handles = ops.executor.submitAll(List.of(
                ops.logs("joins").withId("x").withOptions(o -> o.withWhenDuplicate(WhenDuplicate.JOIN)),
                ops.logs("after").dependsOn("x")));
        assertThat((Object) handles.get(0)).isSameAs(first);
        ops.letGo();
        report(handles.get(1));
        assertThat(ops.log).containsExactly("first", "after");
    }

    @Test
    void bodiesThatDoNotLeaveBlockThoseWhoseTurnsTheyHave() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder().concurrency(2));
        Operation<String> stubborn = Operation.of("stubborn", context -> ops.stay())
                .withTimeout(SECOND)
                .withOptions(options -> options.withCancelGrace(Duration.ZERO));
        ops.submitAndEnter(stubborn);
        ops.executor.submit(ops.logs("queued"));
        assertThat(ops.executor.counts().blocked()).isFalse();
        ops.time.advance(SECOND);
        ops.time.advance(SECOND);
        assertThat(ops.executor.counts().blocked()).isTrue();
        // Critical operations can still use the other slot.
        assertThat(ops.executor
                        .submit(ops.logs("critical").withPriority(Priority.CRITICAL))
                        .await())
                .isTrue();
        assertThat(ops.executor.cancelQueued("no longer needed")).isEqualTo(1);
        assertThat(ops.executor.counts().blocked()).isFalse();

        ops.submitAndEnter(stubborn.withPriority(Priority.CRITICAL));
        ops.executor.submit(ops.logs("critical as well").withPriority(Priority.CRITICAL));
        assertThat(ops.executor.counts().blocked()).isFalse();
        ops.time.advance(SECOND);
        ops.time.advance(SECOND);
        assertThat(ops.executor.counts().blocked()).isTrue();
    }
}
