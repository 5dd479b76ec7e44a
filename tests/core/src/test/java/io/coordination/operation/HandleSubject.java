package io.coordination.operation;

import io.coordination.test.VirtualTime;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;

/**
 * A Lincheck test subject with two operation handles: one for an operation that runs until its stage completes, and one
 * for an operation that stays queued. They are completed, cancelled and queried from every thread.
 */
public class HandleSubject {

    private final VirtualTime time = new VirtualTime();
    private final AtomicInteger settled = new AtomicInteger();
    private final AtomicInteger completedResults = new AtomicInteger();
    private final AtomicOperationExecutor executor = new OperationExecutorBuilder()
            .concurrency(3)
            .timeSource(time)
            .scheduler(time)
            .workers(Runnable::run)
            .callbacks(Runnable::run)
            .observer(new OperationObserver() {
                @Override
                public void settled(OperationReport report) {
                    settled.incrementAndGet();
                }
            })
            .build();
    private final CompletableFuture<String> stage = new CompletableFuture<>();
    private final OperationHandle<String> running;
    private final OperationHandle<String> queued;

    public HandleSubject() {
        executor.submit(io.coordination.operation.Operation.ofAsync("occupies", context -> new CompletableFuture<>())
                .withKey("taken"));
        running = executor.submit(io.coordination.operation.Operation.ofAsync("runs", context -> stage));
        queued = executor.submit(io.coordination.operation.Operation.of("queued", context -> "never")
                .withKey("taken"));
        running.result().whenComplete((result, failure) -> completedResults.incrementAndGet());
        queued.result().whenComplete((result, failure) -> completedResults.incrementAndGet());
    }

    /**
     * Runs only once, because a second call to complete the future could return before the first call has run its
     * dependent stages.
     */
    @Operation(runOnce = true)
    public void complete() {
        stage.complete("done");
    }

    @Operation
    public boolean cancelRunning() {
        return running.cancel("no longer wanted");
    }

    @Operation
    public boolean cancelQueued() {
        return queued.cancel("no longer wanted");
    }

    @Operation
    public OperationState running() {
        return running.state();
    }

    @Operation
    public OperationState queued() {
        return queued.state();
    }

    @Validate
    public void assertEachHandleSettlesOnce() {
        int expectedSettled = (running.state() == OperationState.SETTLED ? 1 : 0)
                + (queued.state() == OperationState.SETTLED ? 1 : 0);
        int expectedResults =
                (running.result().isDone() ? 1 : 0) + (queued.result().isDone() ? 1 : 0);
        if (settled.get() != expectedSettled
                || completedResults.get() != expectedResults
                || expectedResults < expectedSettled) {
            throw new IllegalStateException("settled " + settled + " times, expected " + expectedSettled
                    + "; completed " + completedResults + " results, expected " + expectedResults);
        }
    }
}
