package io.coordination.operation;

import io.coordination.runtime.Callbacks;
import io.coordination.runtime.InterruptibleThread;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A future of an operation. Only the executor completes it. Cancelling it cancels the operation. A thread that waits
 * for it within another operation lends the turn of that one.
 *
 * <p>It consists of two futures. Threads wait for {@link #said}, which has no stages of callers and so can be completed
 * at once on any thread. Stages of callers are built on this future, and run when the executor {@link #passOn passes
 * the result on}.
 */
final class ResultFuture<T extends @Nullable Object> extends CompletableFuture<T> {

    enum End {
        TOLD,
        SETTLED
    }

    /** The operation behind the future. */
    interface Source {
        String id();

        /** Returns whether it has reached this end in time. */
        boolean await(End end, long nanos) throws InterruptedException;

        boolean cancel(String reason);
    }

    private final Source call;
    private final End end;
    private final CompletableFuture<T> said;

    ResultFuture(Source call, End end, CompletableFuture<T> said) {
        this.call = call;
        this.end = end;
        this.said = said;
    }

    void say(T value) {
        said.complete(value);
    }

    /** Whether {@link #passOn} runs code of callers. */
    boolean hasStages() {
        return getNumberOfDependents() > 0;
    }

    /** Completes the stages of callers on the calling thread, once the result is there. A second call changes nothing. */
    void passOn() {
        CompletableFuture<Boolean> unused = said.handle(
                (value, failure) -> failure == null ? super.complete(value) : super.completeExceptionally(failure));
    }

    @Override
    public boolean isDone() {
        return said.isDone();
    }

    @Override
    public boolean isCompletedExceptionally() {
        return said.isCompletedExceptionally();
    }

    @Override
    public boolean isCancelled() {
        return said.isCancelled();
    }

    @Override
    public T getNow(T valueIfAbsent) {
        return said.getNow(valueIfAbsent);
    }

    /** New in JDK 19, as is {@link #exceptionNow}. The third method, {@code state()}, has a type that JDK 17 lacks. */
    public T resultNow() {
        if (!isDone() || isCompletedExceptionally()) {
            throw new IllegalStateException("The operation " + call + " has no result now.");
        }
        return said.join();
    }

    public Throwable exceptionNow() {
        if (!isCompletedExceptionally()) {
            throw new IllegalStateException("The operation " + call + " has not failed by now.");
        }
        return said.handle((value, failure) -> failure).join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        if (!isDone()) {
            call.await(end, Long.MAX_VALUE);
        }
        return said.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        if (!isDone() && !call.await(end, unit.toNanos(timeout))) {
            throw new TimeoutException("The operation " + call.id() + " had not ended in time.");
        }
        return said.get(timeout, unit);
    }

    @Override
    public T join() {
        boolean isInterrupted = false;
        for (boolean waits = !isDone(); waits; ) {
            try {
                waits = !call.await(end, Long.MAX_VALUE);
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            InterruptibleThread.interruptAgain();
        }
        return said.join();
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        return end == End.TOLD && call.cancel("its future was cancelled");
    }

    @Override
    public boolean complete(T value) {
        throw onlyTheExecutor();
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
        throw onlyTheExecutor();
    }

    @Override
    public CompletableFuture<T> completeAsync(Supplier<? extends T> supplier, Executor executor) {
        throw onlyTheExecutor();
    }

    /** Returns a copy that ends in time. This future, and the operation, go on. */
    @Override
    public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
        return Callbacks.completeOnTimeout(copy(), value, timeout, unit);
    }

    /** Returns a copy that ends in time. This future, and the operation, go on. */
    @Override
    public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
        return Callbacks.orTimeout(copy(), timeout, unit);
    }

    @Override
    public void obtrudeValue(T value) {
        throw onlyTheExecutor();
    }

    @Override
    public void obtrudeException(Throwable failure) {
        throw onlyTheExecutor();
    }

    private static UnsupportedOperationException onlyTheExecutor() {
        return new UnsupportedOperationException(
                "Only the executor completes the future of an operation. Cancel it, or take a copy() to complete.");
    }
}
