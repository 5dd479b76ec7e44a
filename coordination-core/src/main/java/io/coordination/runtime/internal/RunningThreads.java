package io.coordination.runtime.internal;

import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates the starter's platform threads, and ends them when the last application in this class loader closes. A thread
 * that outlives its application keeps the classes of an undeployed WAR in memory. Thread-safe.
 */
public final class RunningThreads {

    /** A pool's thread ends after this time without a task. */
    private static final long IDLE_SECONDS = 10;

    /** The wait for busy threads is counted in rounds, so that a pause of the JVM does not use it up. */
    private static final int ROUNDS = 100;

    private static final long ROUND_MILLIS = 10;

    /** Each thread with its pool, if it has one. Guarded by itself, as is the count. */
    private static final Map<Thread, @Nullable ThreadPoolExecutor> THREADS = new WeakHashMap<>();

    private static int openApplications;

    private RunningThreads() {}

    /** Lets the pool use threads from {@link #create}, and end each one that is idle. */
    public static <P extends ThreadPoolExecutor> P manage(
            P pool, @Nullable ClassLoader loader, Supplier<String> names) {
        pool.setThreadFactory(task -> create(names.get(), loader, task, pool));
        pool.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Returns a daemon thread that has not been started. It inherits no thread-locals. */
    public static Thread create(
            String name, @Nullable ClassLoader loader, Runnable task, @Nullable ThreadPoolExecutor pool) {
        Thread thread = new Thread(null, task, name, 0, false);
        thread.setDaemon(true);
        thread.setContextClassLoader(loader);
        synchronized (THREADS) {
            THREADS.put(thread, pool);
        }
        return thread;
    }

    public static void onApplicationOpened() {
        synchronized (THREADS) {
            if (openApplications++ == 0) {
                // These threads belong to no application, so none has to wait for them
                THREADS.clear();
            }
        }
    }

    /** Returns whether no application is open now. */
    public static boolean onApplicationClosed() {
        synchronized (THREADS) {
            return --openApplications == 0;
        }
    }

    /**
     * Ends the idle threads, and waits up to a second for the busy ones. No task is interrupted, and each pool stays
     * usable.
     */
    public static void awaitEnd() {
        Map<Thread, @Nullable ThreadPoolExecutor> seen = new HashMap<>();
        try {
            for (int round = 0; round < ROUNDS; round++) {
                Map<Thread, @Nullable ThreadPoolExecutor> alive = findOthers();
                if (alive.isEmpty()) {
                    return;
                }
                seen.putAll(alive);
                setIdleTime(alive, 1, TimeUnit.MILLISECONDS);
                alive.keySet().iterator().next().join(ROUND_MILLIS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            setIdleTime(seen, IDLE_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Finds none if another application has been opened meanwhile. */
    private static Map<Thread, @Nullable ThreadPoolExecutor> findOthers() {
        Map<Thread, @Nullable ThreadPoolExecutor> threads;
        synchronized (THREADS) {
            threads = new HashMap<>(openApplications == 0 ? THREADS : Map.of());
        }
        threads.keySet().removeIf(thread -> !thread.isAlive() || thread.equals(Thread.currentThread()));
        return threads;
    }

    private static void setIdleTime(Map<Thread, @Nullable ThreadPoolExecutor> threads, long time, TimeUnit unit) {
        for (ThreadPoolExecutor pool : threads.values()) {
            if (pool != null) {
                pool.setKeepAliveTime(time, unit);
            }
        }
    }
}
