package io.coordination.spring.autoconfigure.internal.lifecycle;

import io.coordination.runtime.Workers;
import io.coordination.spring.internal.UsedBeans;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds back the start of {@linkplain CoordinationLifecycle components} until they are needed. They then start in the order of their phases. A gate never closes again. Thread-safe.
 *
 * <p>The bean of this type is the gate of the links, and of the components that use them.
 */
public final class StartGate {

    private static final Logger log = LoggerFactory.getLogger(StartGate.class);

    /** Longer than a start takes. The starting thread may be waiting for a bean that the caller is creating. */
    private static final long MAX_WAIT_SECONDS = 20;

    private final Queue<Runnable> heldBack = new ConcurrentLinkedQueue<>();

    /** Held while components start. */
    private final ReentrantLock lock = new ReentrantLock();

    private final Executor worker = Workers.onDemand("coordination-start");
    private final AtomicBoolean isOpen = new AtomicBoolean();

    /** Returns a gate that opens when the application uses the bean of this type. */
    public static StartGate openedBy(Class<?> type, UsedBeans beans) {
        StartGate gate = new StartGate();
        // There may be several beans of the type
        if (beans.isUsed(type)) {
            gate.open();
        } else {
            beans.whenUsed(type, bean -> gate.open());
        }
        return gate;
    }

    public boolean isOpen() {
        return isOpen.get();
    }

    /** Does not block. */
    public void open() {
        if (!isOpen.get() && isOpen.compareAndSet(false, true) && !heldBack.isEmpty()) {
            worker.execute(this::awaitStarts);
        }
    }

    /** Waits until the components that were held back have started, if the gate is open. Returns at once within such a start. */
    public void awaitStarts() {
        if (!isOpen() || lock.isHeldByCurrentThread() || !tryLock()) {
            return;
        }
        try {
            for (Runnable start = heldBack.poll(); start != null; start = heldBack.poll()) {
                start.run();
            }
        } catch (RuntimeException failure) {
            heldBack.clear();
            log.error(
                    "A feature could not start on its first use. Correct the cause, and restart this instance.",
                    failure);
        } finally {
            lock.unlock();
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
            heldBack.add(start);
            while (isOpen() && !heldBack.isEmpty()) {
                heldBack.remove().run();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Cancels a start that is held back. If the gate is open, waits for that start instead. */
    void withdraw(Runnable start) {
        awaitStarts();
        heldBack.remove(start);
    }
}
