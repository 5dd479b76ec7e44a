package io.coordination.spring.actuate;

import io.coordination.runtime.Workers;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Calls the database for operators. A caller waits for 8 s at most, and the call then goes on in the background. If there is no result, the function
 * {@code unfinished} makes one from the reason. Safe for any thread.
 */
final class DatabaseCalls {

    /** Shorter than the time for which the page waits for the instance that acts. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final boolean hideData;
    private final Logger log;
    private final Executor threads = Workers.atMost(4, 4, "coordination-order");

    DatabaseCalls(boolean hideData, Logger log) {
        this.hideData = hideData;
        this.log = log;
    }

    <T> T read(Supplier<T> query, Function<String, T> unfinished) {
        return withTimeout(query, unfinished, Words.noAnswerWithin("database", TIMEOUT));
    }

    /** The order must log its outcome. */
    <T> T change(Supplier<T> order, Function<String, T> unfinished) {
        return withTimeout(order, unfinished, "The order is still running. The log will have its outcome.");
    }

    /** Logs a failure, and returns its description for the operator. */
    String failed(Throwable failure) {
        log.warn("An order of an operator has failed.", failure);
        return Words.failedCall("database", failure, hideData);
    }

    private <T> T withTimeout(Supplier<T> call, Function<String, T> unfinished, String whenLate) {
        try {
            return CompletableFuture.supplyAsync(call, threads)
                    .exceptionally(wrapped ->
                            unfinished.apply(failed(Objects.requireNonNullElse(wrapped.getCause(), wrapped))))
                    .completeOnTimeout(unfinished.apply(whenLate), TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (RejectedExecutionException full) {
            return unfinished.apply("Refused: too many earlier orders wait for the database. Try again later.");
        }
    }
}
