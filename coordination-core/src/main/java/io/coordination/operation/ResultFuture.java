package io.coordination.operation;

import io.coordination.runtime.Callbacks;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.LogText;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The future of an operation. Only the executor completes it, and cancelling it cancels the operation. A thread that
 * waits for it from within another operation lends that operation's execution slot to the awaited operation.
 *
 * <p>It consists of two futures. Threads wait on {@link #delegate}, which has no dependent stages from callers and can
 * therefore be completed immediately on any thread. Callers attach their stages to this future, and those stages run
 * when the executor {@link #propagateResult propagates the result}.
 */
final class ResultFuture<T extends @Nullable Object> extends CompletableFuture<T> {

    enum Milestone {
        CALLER_NOTIFIED,
        SETTLED
    }

    /** The operation behind the future. */
    interface Source {
        String id();

        /** Waits for the operation to reach the given milestone, and returns whether it did so before the timeout. */
        boolean await(Milestone milestone, long nanos) throws InterruptedException;

        boolean cancel(String reason);
    }

    private final Source source;
    private final Milestone milestone;
    private final CompletableFuture<T> delegate = new CompletableFuture<>();

    ResultFuture(Source source, Milestone milestone) {
        this.source = source;
        this.milestone = milestone;
    }

    void setResult(T value) {
        delegate.complete(value);
    }

    void setFailure(Throwable failure) {
        delegate.completeExceptionally(failure);
    }

    /** Whether {@link #propagateResult} would run caller code. */
    boolean hasStages() {
        return getNumberOfDependents() > 0;
    }

    /** Runs the dependent stages on the calling thread once the result is available. Further calls have no effect. */
    void propagateResult() {
        CompletableFuture<Boolean> unused = delegate.handle(
                (value, failure) -> failure == null ? super.complete(value) : super.completeExceptionally(failure));
    }

    @Override
    public boolean isDone() {
        return delegate.isDone();
    }

    @Override
    public boolean isCompletedExceptionally() {
        return delegate.isCompletedExceptionally();
    }

    @Override
    public boolean isCancelled() {
        return delegate.isCancelled();
    }

    @Override
    public T getNow(T valueIfAbsent) {
        return isDone() ? join() : valueIfAbsent;
    }

    @Override
    public State state() {
        return delegate.state();
    }

    @Override
    public T resultNow() {
        return delegate.resultNow();
    }

    @Override
    public Throwable exceptionNow() {
        if (!isCompletedExceptionally()) {
            throw new IllegalStateException("The operation " + source + " has not completed with an exception.");
        }
        return delegate.handle((value, failure) -> failure).join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        if (!isDone()) {
            source.await(milestone, Long.MAX_VALUE);
        }
        try {
            return delegate.get();
        } catch (CancellationException possiblyWrapped) {
            throw cancellation();
        }
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        if (!isDone() && !source.await(milestone, unit.toNanos(timeout))) {
            throw new TimeoutException("The operation " + LogText.of(source.id()) + " did not finish in time.");
        }
        try {
            return delegate.get(timeout, unit);
        } catch (CancellationException possiblyWrapped) {
            throw cancellation();
        }
    }

    @Override
    public T join() {
        boolean isInterrupted = false;
        for (boolean waiting = !isDone(); waiting; ) {
            try {
                waiting = !source.await(milestone, Long.MAX_VALUE);
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            InterruptibleThread.interruptAgain();
        }
        try {
            return delegate.join();
        } catch (CancellationException possiblyWrapped) {
            throw cancellation();
        }
    }

    /** The JDK throws a plain exception, so callers could not catch the subclass that names the operation. */
    private CancellationException cancellation() {
        return (CancellationException) exceptionNow();
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        return milestone == Milestone.CALLER_NOTIFIED && source.cancel("its future was cancelled");
    }

    @Override
    public boolean complete(T value) {
        throw completionNotAllowedException();
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
        throw completionNotAllowedException();
    }

    @Override
    public CompletableFuture<T> completeAsync(Supplier<? extends T> supplier, Executor executor) {
        throw completionNotAllowedException();
    }

    /** Returns a copy to which the timeout applies. This future and the operation are not affected. */
    @Override
    public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
        return Callbacks.completeOnTimeout(copy(), value, timeout, unit);
    }

    /** Returns a copy to which the timeout applies. This future and the operation are not affected. */
    @Override
    public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
        return Callbacks.orTimeout(copy(), timeout, unit);
    }

    @Override
    public void obtrudeValue(T value) {
        throw completionNotAllowedException();
    }

    @Override
    public void obtrudeException(Throwable failure) {
        throw completionNotAllowedException();
    }

    private static UnsupportedOperationException completionNotAllowedException() {
        return new UnsupportedOperationException("Only the executor can complete the future of an operation."
                + " Cancel it, or complete a copy() instead.");
    }
}
