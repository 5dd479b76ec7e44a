package io.coordination.runtime;

import io.coordination.Internal;

/**
 * Represents the thread that creates this object. Interrupts sent through this object can be deferred temporarily, and
 * are then delivered afterwards.
 *
 * @hidden
 */
@Internal
public final class InterruptibleThread {

    private final Thread thread = Thread.currentThread();
    private int deferralDepth;
    private boolean isInterruptDeferred;

    /** Interrupts the thread. May be called from any thread. */
    synchronized void interrupt() {
        if (deferralDepth > 0) {
            isInterruptDeferred = true;
        } else {
            thread.interrupt();
        }
    }

    /** {@return whether the calling thread is the thread that this object represents} */
    public boolean isCallingThread() {
        return Thread.currentThread() == thread;
    }

    /** Starts deferring interrupts, including one that is already pending. Must be called on this thread. */
    public synchronized void shield() {
        deferralDepth++;
        isInterruptDeferred |= Thread.interrupted();
    }

    /**
     * Undoes one call to {@link #shield}. Once no such call remains, delivers any deferred interrupt. Must be called on
     * this thread.
     */
    public synchronized void unshield() {
        if (--deferralDepth == 0 && isInterruptDeferred) {
            isInterruptDeferred = false;
            thread.interrupt();
        }
    }

    /** Restores the calling thread's interrupt status after it has caught an interrupt that it could not act on. */
    public static void interruptAgain() {
        Thread.currentThread().interrupt();
    }

    /** Clears an interrupt of the calling thread that was meant for work that has ended. */
    public static void forgetInterrupts() {
        Thread.interrupted();
    }

    /** Discards a deferred interrupt, because the work that it was meant for has ended. */
    synchronized void clearDeferredInterrupt() {
        isInterruptDeferred = false;
    }
}
