package io.coordination.operation.internal;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A future that throws the exception with which it was cancelled. Newer JDKs, such as 25, throw a plain
 * {@link CancellationException} instead, so callers could not catch the subclass that names the operation.
 */
public final class OutcomeFuture<T extends @Nullable Object> extends CompletableFuture<T> {

    @Override
    public T get() throws InterruptedException, ExecutionException {
        try {
            return super.get();
        } catch (CancellationException possiblyWrapped) {
            throw cancellation();
        }
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        try {
            return super.get(timeout, unit);
        } catch (CancellationException possiblyWrapped) {
            throw cancellation();
        }
    }

    @Override
    public T join() {
        try {
            return super.join();
        } catch (CancellationException possiblyWrapped) {
            throw cancellation();
        }
    }

    @Override
    public T getNow(T valueIfAbsent) {
        try {
            return super.getNow(valueIfAbsent);
        } catch (CancellationException possiblyWrapped) {
            throw cancellation();
        }
    }

    private CancellationException cancellation() {
        return (CancellationException) handle((value, failure) -> failure).join();
    }
}
