package io.coordination.spring.internal.operation;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationState;
import io.coordination.runtime.RunningBody;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.lifecycle.ShutdownAwaiter;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import java.util.concurrent.CompletableFuture;

/** Lets the running operations end before the application closes. */
public record OperationRuntime(UsedBeans used) implements FeatureRuntime {

    @Override
    public void register(Lifecycles lifecycles) {
        lifecycles
                .add("OperationExecutor", Phases.OPERATIONS)
                .onClose(() -> CompletableFuture.allOf(used.findAll(AtomicOperationExecutor.class).stream()
                        .map(executor -> whenOperationsFinish(executor, lifecycles.shutdown))
                        .toArray(CompletableFuture[]::new)));
    }

    /**
     * Returns a future that completes when the operations have finished, except those running on the calling thread.
     * Must be called on the thread that closes the application.
     */
    private static CompletableFuture<?> whenOperationsFinish(
            AtomicOperationExecutor executor, ShutdownAwaiter shutdown) {
        CompletableFuture<?> finished = executor.finish();
        if (executor.current().isEmpty()) {
            return finished;
        }
        String closingThread = RunningBody.threadName();
        // Queued operations may be waiting for the execution slot that the closing thread occupies
        return shutdown.pollUntil(() -> executor.operations().stream()
                .filter(operation ->
                        operation.state() != OperationState.WAITING && operation.state() != OperationState.QUEUED)
                .allMatch(operation -> closingThread.equals(operation.thread())));
    }
}
