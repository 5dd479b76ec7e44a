package io.coordination.jdbc.internal.fence;

import io.coordination.lock.Resource;
import io.coordination.runtime.SanitizingLogger;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Warns while a transaction waits long to be fenced. The database keeps the locks of an instance that is paused or cut
 * off until it ends that session, and the statement of the next holder would otherwise wait without a trace.
 */
public final class FenceWaits {

    private static final Logger log = SanitizingLogger.named("io.coordination.lock");
    private static final Duration WARN_AFTER = Duration.ofSeconds(3);
    private static final Duration WARNING_INTERVAL = Duration.ofSeconds(10);

    private final AtomicLong nextWarningAt = new AtomicLong(System.nanoTime());

    /** Runs statements that wait for other transactions on the resource. */
    public <T extends @Nullable Object> T watch(Resource resource, Supplier<T> statements) {
        CompletableFuture<Boolean> returned = new CompletableFuture<>();
        Object unused = returned.completeOnTimeout(false, WARN_AFTER.toMillis(), TimeUnit.MILLISECONDS)
                .thenAccept(isInTime -> {
                    if (!isInTime) {
                        warn(resource);
                    }
                });
        try {
            return statements.get();
        } finally {
            returned.complete(true);
        }
    }

    private void warn(Resource resource) {
        long now = System.nanoTime();
        long next = nextWarningAt.get();
        if (now - next >= 0 && nextWarningAt.compareAndSet(next, now + WARNING_INTERVAL.toNanos())) {
            log.warn(
                    "The fencing check of {} has waited {} s for the database. An earlier holder may have left a"
                            + " transaction open, because its instance is paused or cut off. To shorten such waits, set"
                            + " the database's timeout for idle transactions; see the production checklist.",
                    resource,
                    WARN_AFTER.toSeconds());
        }
    }
}
