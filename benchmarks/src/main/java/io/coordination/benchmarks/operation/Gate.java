package io.coordination.benchmarks.operation;

import io.coordination.operation.Priority;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;

/**
 * Occupies the only execution slot of a queue until it is opened, so that all tasks submitted in the meantime stay
 * queued.
 */
final class Gate {

    private final CountDownLatch entered = new CountDownLatch(1);
    private final CountDownLatch opened = new CountDownLatch(1);

    private Gate() {}

    /** Blocks the queue with a closed gate, and returns once the gate occupies the execution slot. */
    static Gate block(PrioritizedQueue queue) throws InterruptedException {
        Gate gate = new Gate();
        Future<?> holder = queue.submit(Priority.CRITICAL, gate::awaitOpen);
        gate.entered.await();
        if (holder.isDone()) {
            throw new IllegalStateException("The task that should occupy the execution slot has already ended.");
        }
        return gate;
    }

    void open() {
        opened.countDown();
    }

    private boolean awaitOpen() {
        entered.countDown();
        try {
            opened.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The task that occupies the execution slot was interrupted.", e);
        }
        return true;
    }
}
