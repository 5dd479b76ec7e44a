package io.coordination.runtime;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs user callbacks, which may block, on a small pool. Before a thread starts a task, it requests another thread for
 * the next task. Short tasks therefore share threads, and a blocking task does not delay other tasks. Tasks start in
 * submission order.
 */
final class CallbackExecutor implements Executor {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.runtime");

    private final Executor delegate;
    private final Queue<Runnable> pendingTasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isWorkerStarting = new AtomicBoolean();

    CallbackExecutor(Executor delegate) {
        this.delegate = delegate;
    }

    @Override
    public void execute(Runnable task) {
        pendingTasks.add(task);
        startNextWorker();
    }

    private void startNextWorker() {
        if (pendingTasks.isEmpty() || !isWorkerStarting.compareAndSet(false, true)) {
            return;
        }
        try {
            delegate.execute(this::runNext);
        } catch (RuntimeException | Error rejected) {
            isWorkerStarting.set(false);
            log.warn("No thread is available for application callbacks. Running them on the calling thread.", rejected);
            for (Runnable task = pendingTasks.poll(); task != null; task = pendingTasks.poll()) {
                task.run();
            }
        }
    }

    private void runNext() {
        Runnable nextTask = pendingTasks.poll();
        isWorkerStarting.set(false);
        startNextWorker();
        if (nextTask != null) {
            nextTask.run();
        }
    }
}
