package io.coordination.runtime;

import io.coordination.Internal;
import java.util.Arrays;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A handle on the task that the calling thread runs, from the creation of this object until {@link #leave}. Other
 * threads can use it to interrupt the task, but only during that time.
 *
 * @hidden
 */
@Internal
public final class RunningBody {

    private final Thread thread = Thread.currentThread();
    private final InterruptibleThread interruptible;
    private final @Nullable RunningBody outer;
    private boolean hasEnded;
    private boolean interrupted;

    /** Creates a handle for a task that may be interrupted at any time. */
    public RunningBody() {
        this(null, null);
    }

    /**
     * Creates a handle for a task whose interrupts are deferred whenever its thread defers interrupts.
     *
     * @param interruptibleThread represents the calling thread, or null if it never defers interrupts
     * @param outer the handle of the enclosing task, or null if there is none
     */
    public RunningBody(@Nullable InterruptibleThread interruptibleThread, @Nullable RunningBody outer) {
        this.interruptible = interruptibleThread == null ? new InterruptibleThread() : interruptibleThread;
        this.outer = outer;
    }

    /** {@return the name of the calling thread, or its id if it is unnamed, as virtual threads are} */
    public static String threadName() {
        Thread current = Thread.currentThread();
        String name = current.getName();
        return name.isEmpty() ? "thread-" + current.threadId() : name;
    }

    /** {@return the calling thread, for diagnostics} */
    public static Thread thread() {
        return Thread.currentThread();
    }

    /** {@return whether the calling thread is the one that runs this task} */
    public boolean isOnCallingThread() {
        return Thread.currentThread() == thread;
    }

    /**
     * {@return the stack trace of the task for logging, or null if the task has ended} May be called from any thread.
     */
    public synchronized @Nullable Throwable stack() {
        if (hasEnded) {
            return null;
        }
        Throwable stack = new Throwable("Not a failure: the current stack trace of the thread");
        stack.setStackTrace(thread.getStackTrace());
        return stack;
    }

    /** May be called from any thread. */
    public synchronized boolean hasEnded() {
        return hasEnded;
    }

    /**
     * {@return whether the task is running, and is either suspected or in {@link DataSource#getConnection}} May be called
     * from any thread.
     */
    public synchronized boolean mayNeedConnection(boolean isSuspected) {
        return !hasEnded
                && (isSuspected
                        || Arrays.stream(thread.getStackTrace())
                                .anyMatch(
                                        frame -> frame.getMethodName().equals("getConnection") && isDataSource(frame)));
    }

    private static boolean isDataSource(StackTraceElement frame) {
        try {
            return DataSource.class.isAssignableFrom(
                    Class.forName(frame.getClassName(), false, RunningBody.class.getClassLoader()));
        } catch (ClassNotFoundException generated) {
            return false;
        }
    }

    /**
     * {@return whether the thread of this task is in {@link System#exit}, which never returns} May be called from any
     * thread.
     */
    public boolean isExiting() {
        return isExiting(thread);
    }

    /** {@return whether a thread is in {@link System#exit}, which never returns} */
    public static boolean isExiting(Thread thread) {
        // The first caller waits for the shutdown hooks, and later ones are blocked
        Thread.State state = thread.getState();
        return (state == Thread.State.WAITING || state == Thread.State.BLOCKED)
                && Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals("java.lang.Shutdown")
                                && frame.getMethodName().equals("exit"));
    }

    /** Interrupts the task, unless it has ended. May be called from any thread. */
    public synchronized void interrupt() {
        if (!hasEnded) {
            interrupted = true;
            interruptible.interrupt();
        }
    }

    /**
     * Marks the task as ended. Must be called on the task's own thread. Clears an interrupt meant for this task, but
     * not one meant for an enclosing task.
     */
    public void leave() {
        if (markEnded()) {
            Thread.interrupted();
            interruptible.clearDeferredInterrupt();
        }
        // The cleared interrupt may have been meant for an enclosing task
        for (RunningBody enclosing = outer; enclosing != null; enclosing = enclosing.outer) {
            if (enclosing.isInterrupted()) {
                enclosing.interrupt();
                return;
            }
        }
    }

    /** Marks the task as ended, and returns whether it was interrupted. */
    private synchronized boolean markEnded() {
        hasEnded = true;
        return interrupted;
    }

    private synchronized boolean isInterrupted() {
        return interrupted;
    }
}
