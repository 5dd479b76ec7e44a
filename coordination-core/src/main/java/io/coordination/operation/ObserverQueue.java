package io.coordination.operation;

import io.coordination.runtime.EffectQueue;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the observers of an executor what happened, in order. An exception of one is logged, and the others are told. */
final class ObserverQueue {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    private final List<OperationObserver> observers;
    private final EffectQueue queue = new EffectQueue();
    private volatile boolean used;

    ObserverQueue(List<OperationObserver> observers) {
        this.observers = List.copyOf(observers);
    }

    /** Adds an event. Under the lock of the executor, which keeps the order. */
    void add(Consumer<OperationObserver> what) {
        if (!observers.isEmpty()) {
            addTask(() -> observers.forEach(observer -> tell(observer, what)));
        }
    }

    void addTask(Runnable task) {
        queue.add(task);
        used = true;
    }

    /** Tells all events that were added. Without the lock of the executor. */
    void tell() {
        if (used) {
            queue.run();
        }
    }

    private static void tell(OperationObserver observer, Consumer<OperationObserver> what) {
        try {
            what.accept(observer);
        } catch (RuntimeException | Error broken) {
            log.error(
                    "The operation observer {} failed; operations are not affected. Mend the observer.",
                    observer,
                    broken);
        }
    }
}
