package io.coordination.test.competition;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.function.Executable;

/** Runs the tasks of the other instance on their own threads. */
final class BackgroundTasks {

    private final ConcurrentLinkedQueue<CompletableFuture<Void>> runningTasks = new ConcurrentLinkedQueue<>();

    void start(Executable action) {
        runningTasks.add(CompletableFuture.runAsync(
                () -> {
                    try {
                        action.execute();
                    } catch (Throwable failure) {
                        throw new CompletionException(failure);
                    }
                },
                task -> new Thread(task, "other-instance").start()));
    }

    /** Waits for the tasks that are still running. */
    void awaitAll() {
        List<AssertionError> failures = new ArrayList<>();
        for (CompletableFuture<Void> action = runningTasks.poll(); action != null; action = runningTasks.poll()) {
            try {
                action.orTimeout(Monitor.DEFAULT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
            } catch (CompletionException failed) {
                failures.add(new AssertionError(
                        "The action that the other instance ran before releasing a requested lock has failed: "
                                + failed.getCause(),
                        failed.getCause()));
            }
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }
}
