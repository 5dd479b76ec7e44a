package io.coordination.jdbc.internal.notification;

import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.runtime.LogText;
import io.coordination.runtime.internal.Delays;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether PostgreSQL notifications reach this process. Delivery is assumed to work until a
 * {@link NotificationProbe} fails. Written by one thread and readable from any thread.
 */
public final class NotificationStatus {
    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /**
     * How long to wait for the first probe: longer than a failing probe takes, and shorter than the handshake timeout.
     */
    private static final Duration FIRST_PROBE_TIMEOUT = Duration.ofSeconds(3);

    private final CompletableFuture<Boolean> firstProbeDone = new CompletableFuture<>();
    private final Consumer<Boolean> listener;
    private volatile boolean isDelivering = true;

    /** The listener is notified of the result of each probe. */
    public NotificationStatus(Consumer<Boolean> listener) {
        this.listener = listener;
    }

    public boolean isDelivering() {
        return isDelivering;
    }

    /**
     * Waits for the first probe result. If the database does not respond, the wait times out and later calls return
     * immediately.
     */
    public void awaitFirstProbe() {
        Delays.completeOnTimeout(firstProbeDone, false, FIRST_PROBE_TIMEOUT).join();
    }

    public void markAvailable() {
        if (!isDelivering) {
            log.info("Database notifications are being delivered again.");
        }
        recordResult(true);
    }

    public void markUnavailable(String reason) {
        if (isDelivering) {
            log.info(
                    "Database notifications are not being delivered: {}."
                            + " Lock waiters fall back to the links and to polling."
                            + " Instances without a direct link use the mailbox table.",
                    reason);
        }
        recordResult(false);
    }

    /** A lost connection or a shutdown does not indicate a problem with notifications. Any other error does. */
    public void onFailure(SQLException failure) {
        if (failure.getSQLState() != null && !SqlErrors.isConnectionFailure(failure)) {
            markUnavailable(LogText.describe(failure));
        }
    }

    private void recordResult(boolean result) {
        isDelivering = result;
        listener.accept(result);
        firstProbeDone.complete(true);
    }
}
