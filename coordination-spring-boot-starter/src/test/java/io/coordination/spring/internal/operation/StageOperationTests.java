package io.coordination.spring.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.AtomicOperation;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationCancelledException;
import io.coordination.operation.OperationTimeoutException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.ObjectProvider;

@Tag("integration")
class StageOperationTests {

    private final CompletableFuture<String> work = new CompletableFuture<>();

    @Test
    void slotIsHeldUntilStageCompletes() {
        run((jobs, executor) -> {
            CompletableFuture<String> result = jobs.future(() -> work);
            assertThat(result).isNotDone();
            assertThat(executor.counts().running()).isEqualTo(1);
            CompletableFuture<CompletableFuture<String>> second = OperationContexts.callOnOtherThread(
                    () -> jobs.future(() -> CompletableFuture.completedFuture("second")));
            await().until(() -> executor.operations().size() == 2);
            assertThat(second).isNotDone();
            work.complete("first");
            assertThat(result.join()).isEqualTo("first");
            assertThat(second.join().join()).isEqualTo("second");
        });
    }

    @Test
    void methodRunsOnCallersThread() {
        run((jobs, executor) -> {
            Thread[] thread = new Thread[1];
            CompletionStage<String> result = jobs.stage(() -> {
                thread[0] = Thread.currentThread();
                return work;
            });
            assertThat(thread).containsExactly(Thread.currentThread());
            work.complete("done");
            assertThat(result.toCompletableFuture().join()).isEqualTo("done");
        });
    }

    @Test
    void originalFailureIsReportedAfterRollback() {
        run((jobs, executor) -> {
            CompletableFuture<String> result = jobs.future(() -> work);
            List<String> eventsAtCompletion = new CopyOnWriteArrayList<>();
            CompletableFuture<String> dependentStage =
                    result.whenComplete((value, failure) -> eventsAtCompletion.addAll(jobs.events()));
            IOException failure = new IOException("failed");
            work.completeExceptionally(failure);
            assertThat(OperationContexts.awaitFailure(dependentStage)).isSameAs(failure);
            assertThat(eventsAtCompletion).containsExactly("undone");
        });
    }

    @Test
    void throwingMethodFailsResult() {
        run((jobs, executor) -> {
            CompletableFuture<String> result = jobs.future(() -> {
                throw new IllegalStateException("thrown");
            });
            assertThat(OperationContexts.awaitFailure(result)).hasMessage("thrown");
            assertThat(jobs.events()).containsExactly("undone");
            assertThat(OperationContexts.awaitFailure(jobs.future(() -> null)))
                    .hasMessageContaining("returned null instead of a stage");
        });
    }

    @Test
    void canceledOperationIsRolledBackAfterWorkEnds() {
        run((jobs, executor) -> {
            CompletableFuture<String> result = jobs.future(() -> {
                executor.current().orElseThrow().onCancel(() -> jobs.events().add("cancel requested"));
                return work;
            });
            assertThat(result.cancel(true)).isTrue();
            assertThatThrownBy(result::get).isInstanceOf(OperationCancelledException.class);
            await().untilAsserted(() -> assertThat(jobs.events()).containsExactly("cancel requested"));
            assertThat(executor.counts().running()).isEqualTo(1);
            work.complete("late");
            await().untilAsserted(() -> assertThat(jobs.events()).containsExactly("cancel requested", "undone"));
        });
    }

    @Test
    void slowStageTimesOut() {
        run((jobs, executor) -> {
            CompletableFuture<String> result = jobs.withShortTimeout(() -> work);
            assertThat(OperationContexts.awaitFailure(result)).isInstanceOf(OperationTimeoutException.class);
            work.complete("late");
            await().until(() -> executor.operations().isEmpty());
        });
    }

    @Test
    void nestedAsynchronousMethodSharesTheSlot() {
        run((jobs, executor) -> {
            CompletableFuture<String> result = jobs.future(() -> jobs.proxy()
                    .stage(() -> work)
                    .thenApply(inner -> "outer of " + inner)
                    .toCompletableFuture());
            work.complete("inner");
            assertThat(result.join()).isEqualTo("outer of inner");
        });
    }

    private interface Scenario {
        void run(Jobs jobs, AtomicOperationExecutor executor) throws Exception;
    }

    private static void run(Scenario scenario) {
        OperationContexts.with(Jobs.class)
                .withPropertyValues(OperationContexts.ONE_SLOT)
                .run(app -> scenario.run(app.getBean(Jobs.class), app.getBean(AtomicOperationExecutor.class)));
    }

    static class Jobs {

        private final List<String> events = new CopyOnWriteArrayList<>();
        private final ObjectProvider<Jobs> self;

        Jobs(ObjectProvider<Jobs> self) {
            this.self = self;
        }

        List<String> events() {
            return events;
        }

        Jobs proxy() {
            return self.getObject();
        }

        @AtomicOperation(rollback = "undo")
        CompletableFuture<String> future(Supplier<CompletableFuture<String>> body) {
            return body.get();
        }

        @AtomicOperation
        CompletionStage<String> stage(Supplier<CompletionStage<String>> body) {
            return body.get();
        }

        @AtomicOperation(timeout = "50ms")
        CompletableFuture<String> withShortTimeout(Supplier<CompletableFuture<String>> body) {
            return body.get();
        }

        private void undo() {
            events.add("undone");
        }
    }
}
