package io.coordination.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class CallbackExecutorTests {

    /** Workers that were requested but have not started yet. */
    private final Queue<Runnable> pendingWorkers = new ArrayDeque<>();

    private final List<Integer> completedTasks = new ArrayList<>();

    @Test
    void onlyOneWorkerIsRequestedAtATime() {
        CallbackExecutor executor = new CallbackExecutor(pendingWorkers::add);
        for (int i = 0; i < 2_000; i++) {
            int task = i;
            executor.execute(() -> completedTasks.add(task));
        }
        for (int i = 0; i < 2_000; i++) {
            assertThat(pendingWorkers).hasSize(1);
            pendingWorkers.remove().run();
        }
        assertThat(pendingWorkers).isEmpty();
        assertThat(completedTasks).hasSize(2_000).isSorted();
    }

    @Test
    void nextWorkerIsRequestedBeforeTaskStarts() {
        CallbackExecutor executor = new CallbackExecutor(pendingWorkers::add);
        executor.execute(() -> {
            // Simulate the next worker running while this task blocks
            assertThat(pendingWorkers).hasSize(1);
            pendingWorkers.remove().run();
            completedTasks.add(1);
        });
        executor.execute(() -> completedTasks.add(2));
        pendingWorkers.remove().run();

        assertThat(completedTasks).containsExactly(2, 1);
    }

    @Test
    void taskRunsOnCallingThreadIfExecutorRejects() {
        CallbackExecutor executor = new CallbackExecutor(task -> {
            throw new RejectedExecutionException("closed");
        });
        executor.execute(() -> completedTasks.add(1));
        executor.execute(() -> completedTasks.add(2));

        assertThat(completedTasks).containsExactly(1, 2);
    }
}
