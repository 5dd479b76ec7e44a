package io.coordination.runtime;

import io.coordination.Internal;
import io.coordination.runtime.internal.RunningThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Creates executors with daemon threads that terminate a few seconds after their last task. No thread inherits
 * thread-locals, because it would keep the tenant or the user of the caller that happened to start it.
 *
 * @hidden
 */
@Internal
public final class Workers {

    private Workers() {}

    /** {@return an executor with one thread per running task} The caller must bound the number of tasks. */
    public static Executor onDemand(String name) {
        return numbered(
                name, new ThreadPoolExecutor(0, Integer.MAX_VALUE, 0, TimeUnit.SECONDS, new SynchronousQueue<>()));
    }

    /**
     * {@return an executor with a bounded number of threads} It rejects tasks when its queue is full.
     *
     * @param queueCapacity the maximum number of queued tasks
     */
    public static ExecutorService atMost(int threads, int queueCapacity, String name) {
        var queue = new LinkedBlockingQueue<Runnable>(queueCapacity);
        return numbered(name, new ThreadPoolExecutor(threads, threads, 0, TimeUnit.SECONDS, queue));
    }

    private static ExecutorService numbered(String name, ThreadPoolExecutor pool) {
        AtomicInteger number = new AtomicInteger();
        return RunningThreads.manage(pool, callersClassLoader(), () -> name + "-" + number.incrementAndGet());
    }

    /** {@return a daemon thread that has not been started} */
    public static Thread newThread(String name, Runnable task) {
        return RunningThreads.create(name, callersClassLoader(), task, null);
    }

    /** {@return an executor that starts a virtual thread for each task} */
    public static Executor virtual(String prefix) {
        ThreadFactory factory = Thread.ofVirtual()
                .name(prefix, 0)
                .inheritInheritableThreadLocals(false)
                .factory();
        ClassLoader loader = callersClassLoader();
        return task -> {
            Thread thread = factory.newThread(task);
            thread.setContextClassLoader(loader);
            thread.start();
        };
    }

    /** An executor's threads get the class loader of its creator, regardless of which thread later starts them. */
    static @Nullable ClassLoader callersClassLoader() {
        return Thread.currentThread().getContextClassLoader();
    }
}
