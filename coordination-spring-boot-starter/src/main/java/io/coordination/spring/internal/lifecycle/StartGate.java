package io.coordination.spring.internal.lifecycle;

import io.coordination.runtime.Workers;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Holds back the start of {@linkplain CoordinationLifecycle components} until they are needed. They then start in the order of their phases. A gate never closes again. Thread-safe.
 *
 * <p>A start that fails is repeated, so it must do whatever can fail before it has any lasting effect.
 */
public final class StartGate {

    private static final Logger log = LoggerFactory.getLogger(StartGate.class);

    /** Longer than a start takes. The starting thread may be waiting for a bean that the caller is creating. */
    private static final long MAX_WAIT_SECONDS = 20;

    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    private final Queue<Runnable> heldBack = new ConcurrentLinkedQueue<>();

    /** Held while components start. */
    private final ReentrantLock lock = new ReentrantLock();

    private final Executor worker = Workers.onDemand("coordination-start");
    private final AtomicBoolean isOpen = new AtomicBoolean();
    private volatile boolean hasHeldBack;
    private volatile @Nullable Throwable failure;

    /** While the context stops, a start that has failed is not repeated, because each attempt would delay the stop. */
    private volatile boolean isStopping;

    public boolean isOpen() {
        return isOpen.get();
    }

    /** Whether the components start with the context, and not on their first use. */
    public boolean isOpenAtStartup() {
        return isOpen() && !hasHeldBack;
    }

    /** Does not block. A start that fails is repeated in the background. */
    public void open() {
        if (!isOpen.get() && isOpen.compareAndSet(false, true) && !heldBack.isEmpty()) {
            worker.execute(this::startUntilSuccessful);
        }
    }

    /** Does not wait for a start that has begun, which may need a bean that the caller is creating. */
    public void delayStartsDuring(Runnable action) {
        boolean isLocked = lock.tryLock();
        try {
            action.run();
        } finally {
            if (isLocked) {
                lock.unlock();
            }
        }
    }

    /** Returns why the last attempt to start has failed, or null if it has not. */
    public @Nullable Throwable failure() {
        return failure;
    }

    /**
     * Opens the gate, and waits until the components that were held back have started. Returns at once within such a start.
     *
     * @throws IllegalStateException if they have not started
     */
    public void openAndAwait() {
        open();
        if (lock.isHeldByCurrentThread()) {
            return;
        }
        if (!tryLock()) {
            throw new IllegalStateException("The links to the other instances have not started within "
                    + MAX_WAIT_SECONDS + " s, or the caller was interrupted. Try again.");
        }
        try {
            tryStarts();
            if (failure != null) {
                throw new IllegalStateException(
                        "The links to the other instances could not start. Correct the cause, and try again.", failure);
            }
        } finally {
            lock.unlock();
        }
    }

    private void startUntilSuccessful() {
        tryStarts();
        while (failure != null && !isStopping) {
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
            tryStarts();
        }
    }

    private void tryStarts() {
        boolean isRetry = false;
        lock.lock();
        try {
            isRetry = failure != null;
            if (!isRetry || !isStopping) {
                runStarts();
            }
        } catch (RuntimeException | Error cause) {
            log.atLevel(isRetry ? Level.DEBUG : Level.ERROR)
                    .setCause(cause)
                    .log(
                            "A feature could not start on its first use. This instance tries again every {} s while it runs.",
                            RETRY_DELAY.toSeconds());
        } finally {
            lock.unlock();
        }
    }

    /** A start that fails stays first in the queue. Call only with the lock. */
    private void runStarts() {
        try {
            for (Runnable start = heldBack.peek(); start != null; start = heldBack.peek()) {
                start.run();
                heldBack.remove(start);
                failure = null;
            }
        } catch (RuntimeException | Error cause) {
            failure = cause;
            throw cause;
        }
    }

    private boolean tryLock() {
        try {
            return lock.tryLock() || lock.tryLock(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Runs the start now, after the earlier ones, or holds it back. */
    void pass(Runnable start) {
        lock.lock();
        try {
            isStopping = false;
            heldBack.add(start);
            if (isOpen()) {
                runStarts();
            } else {
                hasHeldBack = true;
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Cancels a start that is held back. If the gate has just opened, completes it instead. The start never runs after
     * this method has returned.
     */
    void withdraw(Runnable start) {
        isStopping = true;
        boolean isWithinStart = lock.isHeldByCurrentThread();
        lock.lock();
        try {
            if (isOpen() && !isWithinStart) {
                tryStarts();
            }
            heldBack.remove(start);
        } finally {
            lock.unlock();
        }
    }
}
