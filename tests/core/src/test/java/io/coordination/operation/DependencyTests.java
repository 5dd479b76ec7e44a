package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.awaitReport;
import static io.coordination.operation.OperationsUnderTest.oneSlot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.operation.OperationRejectedException.Reason;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests operations that depend on other operations. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DependencyTests {

    private OperationsUnderTest ops = new OperationsUnderTest();

    @AfterEach
    void close() {
        ops.close();
    }

    private OperationHandle<String> submitFailing(String id) {
        return ops.executor.submit(Operation.<String>of(id, context -> {
                    throw new IllegalStateException(id + " broke");
                })
                .withId(id));
    }

    private void assertRejected(Operation<?> operation, Reason reason, String... path) {
        assertThatThrownBy(() -> ops.executor.submit(operation))
                .isInstanceOfSatisfying(OperationRejectedException.class, rejection -> {
                    assertThat(rejection.reason()).isEqualTo(reason);
                    assertThat(rejection.path()).containsExactly(path);
                });
    }

    @Test
    void failedDependencySkipsOnlyOnSuccessDependents() throws Exception {
        ops.occupySlot();
        OperationHandle<String> first = submitFailing("first");
        OperationHandle<Boolean> onEnd =
                ops.executor.submit(ops.loggingOperation("on end").dependsOn(List.of(Dependency.onEndOf("first"))));
        OperationHandle<Boolean> onSuccess =
                ops.executor.submit(ops.loggingOperation("on success").dependsOn("first"));
        assertThat(onEnd.state()).isEqualTo(OperationState.WAITING);
        ops.release();
        assertThat(onEnd.await()).isTrue();
        assertThatThrownBy(onSuccess::await).isInstanceOfSatisfying(DependencyFailedException.class, skipped -> {
            assertThat(skipped).hasMessageContaining("FAILED");
            assertThat(skipped.path()).last().isEqualTo("first");
        });
        assertThat(awaitReport(onSuccess).outcome()).isEqualTo(OperationOutcome.SKIPPED);
        assertThatThrownBy(first::await).hasMessage("first broke");
    }

    @Test
    void finishedDependenciesFollowTheSameRules() throws Exception {
        awaitReport(submitFailing("first"));
        assertThat(ops.executor
                        .submit(ops.loggingOperation("on end").dependsOn(List.of(Dependency.onEndOf("first"))))
                        .await())
                .isTrue();
        OperationHandle<Boolean> onSuccess =
                ops.executor.submit(ops.loggingOperation("on success").dependsOn("first"));
        assertThatThrownBy(onSuccess::await).isInstanceOf(DependencyFailedException.class);
    }

    @Test
    void dependentIsSkippedWithoutWaitingForStuckBody() throws Exception {
        OperationHandle<String> stuck =
                ops.submitAndAwaitEntry(Operation.of("stubborn", context -> ops.blockUntilReleased())
                        .withId("stubborn")
                        .withTimeout(Duration.ofSeconds(1)));
        OperationHandle<Boolean> onEnd =
                ops.executor.submit(ops.loggingOperation("on end").dependsOn(List.of(Dependency.onEndOf("stubborn"))));
        OperationHandle<Boolean> onSuccess =
                ops.executor.submit(ops.loggingOperation("on success").dependsOn("stubborn"));
        ops.time.advance(Duration.ofSeconds(1));
        assertThatThrownBy(onSuccess::await)
                .isInstanceOfSatisfying(
                        DependencyFailedException.class,
                        skipped -> assertThat(skipped).hasMessageContaining("TIMED_OUT"));
        assertThatThrownBy(ops.executor.submit(
                        ops.loggingOperation("submitted later").dependsOn("stubborn"))::await)
                .isInstanceOf(DependencyFailedException.class);
        assertThat(onEnd.state()).isEqualTo(OperationState.WAITING);
        assertThat(stuck.settled()).isNotDone();
        ops.release();
        assertThat(onEnd.await()).isTrue();
    }

    @Test
    void tenThousandOperationsCanShareADependency() throws Exception {
        int count = 10_000;
        ops = new OperationsUnderTest(oneSlot().queueCapacity(2 * count));
        ops.occupySlot();
        List<OperationHandle<?>> handles = ops.executor.submitAll(IntStream.range(0, count)
                .mapToObj(i -> Operation.of("after", context -> i).dependsOn("occupies"))
                .toList());
        assertThat(ops.executor.counts().waiting()).isEqualTo(count);
        // Cancel from the middle of the list; this must not scan the remaining dependents each time
        for (int i = 0; i < count; i += 2) {
            handles.get(i).cancel("every second one");
        }
        ops.release();
        for (int i = 1; i < count; i += 2) {
            assertThat(handles.get(i).await()).isEqualTo(i);
        }
    }

    @Test
    void unknownOrCyclicDependencyIsRejectedWithPath() throws Exception {
        assertRejected(
                ops.loggingOperation("a").withId("a").dependsOn("nobody"), Reason.UNKNOWN_DEPENDENCY, "a", "nobody");
        assertRejected(ops.loggingOperation("a").withId("a").dependsOn("a"), Reason.CYCLE, "a", "a");
        assertThatThrownBy(() -> Operation.group(
                        "group",
                        List.of(
                                ops.loggingOperation("a").withId("a").dependsOn("b"),
                                ops.loggingOperation("b").withId("b").dependsOn("a"))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("a -> b -> a");
    }

    @Test
    void dependencyOnEnclosingOperationIsRejected() throws Exception {
        String result = ops.executor.execute(Operation.of(
                        "outer",
                        outer -> outer.execute(Operation.of("middle", middle -> {
                            assertRejected(
                                    ops.loggingOperation("inner")
                                            .withId("inner")
                                            .dependsOn("outer"),
                                    Reason.CYCLE,
                                    "inner",
                                    "outer",
                                    "inner");
                            assertThatThrownBy(() -> middle.execute(
                                            ops.loggingOperation("inner").dependsOn("outer")))
                                    .isInstanceOf(OperationRejectedException.class);
                            return "done";
                        })))
                .withId("outer"));
        assertThat(result).isEqualTo("done");
        assertThat(ops.log).isEmpty();
    }

    @Test
    void rejectedBatchLeavesNoState() throws Exception {
        ops.occupySlot();
        assertThatThrownBy(() -> ops.executor.submitAll(List.of(
                        ops.loggingOperation("a").withId("a"),
                        ops.loggingOperation("b").withId("b").dependsOn("a"),
                        ops.loggingOperation("twice").withId("a"))))
                .isInstanceOfSatisfying(
                        OperationRejectedException.class,
                        rejection -> assertThat(rejection.reason()).isEqualTo(Reason.DUPLICATE));
        assertThat(ops.executor.find("b")).isEmpty();
        assertThat(ops.executor.counts().remaining()).isEqualTo(1024);
        assertThat(ops.executor.submitAll(List.of())).isEmpty();
    }
}
