package io.coordination.runtime.internal;

import io.coordination.runtime.InterruptibleThread;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Waits for futures, without the exceptions that wrap their failures. */
public final class Futures {

    private Futures() {}

    /** Returns whether the future has succeeded in time. An interrupt ends the wait, and stays set. */
    public static boolean await(Future<?> future, Duration timeout) {
        try {
            future.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException | TimeoutException failure) {
            LoggerFactory.getLogger(Futures.class).debug("Continuing without the awaited result", failure);
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
        }
        return false;
    }

    /** Waits uninterruptibly, and rethrows a runtime exception of the future. */
    public static <T extends @Nullable Object> T join(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException wrapper) {
            throw wrapper.getCause() instanceof RuntimeException failure ? failure : wrapper;
        }
    }

    public static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
