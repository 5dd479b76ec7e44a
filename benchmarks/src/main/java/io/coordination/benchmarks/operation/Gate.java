package io.coordination.benchmarks.operation;

import io.coordination.operation.Priority;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;

/** Holds the only turn of a queue until it is opened, so that everything submitted in the meantime stays queued. */
final class Gate {

    private final CountDownLatch entered = new CountDownLatch(1);
    private final CountDownLatch opened = new CountDownLatch(1);

    private Gate() {}

    /** Creates a closed gate, and returns once it holds the turn. */
    static Gate closed(PrioritizedQueue queue) throws InterruptedException {
        Gate gate = new Gate();
        Future<?> holder = queue.submit(Priority.CRITICAL, gate::pass);
        gate.entered.await();
        if (holder.isDone()) {
            throw new IllegalStateException("The body that should hold the turn has already ended.");
        }
        return gate;
    }

    void open() {
        opened.countDown();
    }

    private boolean pass() {
        entered.countDown();
        try {
            opened.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The body that holds the turn was interrupted.", e);
        }
        return true;
    }
}
