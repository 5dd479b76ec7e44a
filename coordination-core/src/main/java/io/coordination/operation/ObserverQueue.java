package io.coordination.operation;

import io.coordination.runtime.EffectQueue;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers an executor's events to its observers, in order. If an observer throws an exception, it is logged and the
 * others are still notified.
 */
final class ObserverQueue {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    private final List<OperationObserver> observers;
    private final EffectQueue queue = new EffectQueue();
    private volatile boolean hasQueuedTasks;

    ObserverQueue(List<OperationObserver> observers) {
        this.observers = List.copyOf(observers);
    }

    /** Adds an event. Must be called under the executor's lock, which preserves the order. */
    void add(Consumer<OperationObserver> event) {
        if (!observers.isEmpty()) {
            addTask(() -> observers.forEach(observer -> dispatch(observer, event)));
        }
    }

    void addTask(Runnable task) {
        queue.add(task);
        hasQueuedTasks = true;
    }

    /** Dispatches all queued events. Must be called without holding the executor's lock. */
    void dispatch() {
        if (hasQueuedTasks) {
            queue.run();
        }
    }

    private static void dispatch(OperationObserver observer, Consumer<OperationObserver> event) {
        try {
            event.accept(observer);
        } catch (RuntimeException | Error failure) {
            log.error(
                    "The operation observer {} failed; operations are not affected. Fix the observer.",
                    observer,
                    failure);
        }
    }
}
