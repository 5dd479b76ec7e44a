package io.coordination.spring.internal.operation;

import io.coordination.spring.autoconfigure.CoordinationOperationsAutoConfiguration;
import io.coordination.spring.internal.lock.LockContext;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Creates context runners for applications with {@code @AtomicOperation}. */
public final class OperationContexts {

    private OperationContexts() {}

    /** Makes a second operation wait for the first. */
    static final String ONE_SLOT = "coordination.operations.concurrency=1";

    public static ApplicationContextRunner with(Class<?>... beans) {
        return withExecutor(LockContext.with(beans));
    }

    public static ApplicationContextRunner withDatabaseAnd(Class<?>... beans) {
        return withExecutor(LockContext.withDatabaseAnd(beans));
    }

    /** Runs {@code body} on another thread. */
    static <T> CompletableFuture<T> callOnOtherThread(Callable<T> body) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                result.complete(body.call());
            } catch (Throwable failure) {
                result.completeExceptionally(failure);
            }
        });
        thread.setDaemon(true);
        thread.start();
        return result;
    }

    public static Throwable awaitFailure(CompletableFuture<?> future) {
        try {
            Object unexpected = future.join();
            throw new AssertionError("Expected a failure, but the result was " + unexpected);
        } catch (CompletionException ex) {
            return ex.getCause();
        }
    }

    private static ApplicationContextRunner withExecutor(ApplicationContextRunner runner) {
        return runner.withConfiguration(AutoConfigurations.of(CoordinationOperationsAutoConfiguration.class));
    }
}
