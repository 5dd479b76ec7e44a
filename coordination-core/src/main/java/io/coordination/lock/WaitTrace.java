package io.coordination.lock;

import io.coordination.lock.internal.WaitTracer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Reports the wait of one acquisition to a {@link WaitTracer}. Its events may come in any order, on any thread. */
final class WaitTrace {

    private final CompletableFuture<Boolean> waiting = new CompletableFuture<>();
    private final CompletableFuture<String> outcome = new CompletableFuture<>();

    @SuppressWarnings("FutureReturnValueIgnored") // a failure of the tracer must not affect the lock
    WaitTrace(CompletableFuture<WaitOutcome> waiter, WaitTracer.Acquisition acquisition) {
        waiting.thenApply(started -> acquisition.onWaiting()).thenAcceptBoth(outcome, Consumer::accept);
        waiter.thenAccept(result -> outcome.complete(describe(result)));
    }

    void onWaiting() {
        waiting.complete(true);
    }

    void onCancelled() {
        outcome.complete("cancelled");
    }

    private static String describe(WaitOutcome result) {
        if (result instanceof Refusal refusal) {
            return refusal.reason() == LockNotAcquiredException.Reason.BUSY ? "busy" : "failed";
        }
        return "acquired";
    }
}
