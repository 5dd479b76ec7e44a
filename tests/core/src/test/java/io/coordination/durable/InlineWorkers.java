package io.coordination.durable;

import io.coordination.Mutant;
import io.coordination.runtime.Workers;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * While a test class runs, replaces the thread pools that durable messages create for themselves with the calling
 * thread. Public, because the modified core refers to it.
 */
public final class InlineWorkers implements BeforeAllCallback, AfterAllCallback {

    public static final ExecutorService CALLING_THREAD =
            new ThreadPoolExecutor(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>()) {
                @Override
                public void execute(Runnable task) {
                    task.run();
                }
            };

    private static final Mutant INLINE_WORKERS = Mutant.of(
                    Workers.class,
                    "public static Executor onDemand(String name) {",
                    "$0 if (name.matches(\"coordination-(durable|outbox|commits|end)\"))"
                            + " return io.coordination.durable.InlineWorkers.CALLING_THREAD;")
            .and(
                    Workers.class,
                    "int queueCapacity, String name) {",
                    "$0 if (name.startsWith(\"coordination-durable\")) return io.coordination.durable.InlineWorkers.CALLING_THREAD;");

    @Override
    public void beforeAll(ExtensionContext context) {
        INLINE_WORKERS.install();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        INLINE_WORKERS.uninstall();
    }
}
