package io.coordination.jdbc;

import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Whether notifications of PostgreSQL reach this process. They are expected to until a test fails. One thread writes, and any may read. */
final class NotificationStatus {
    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /** Longer than a test that fails, and shorter than the timeout of a handshake. */
    private static final long FIRST_TEST_SECONDS = 3;

    private final CompletableFuture<Boolean> tested = new CompletableFuture<>();
    private final Consumer<Boolean> listener;
    private volatile boolean arrive = true;

    /** The listener is told the result of each test. */
    NotificationStatus(Consumer<Boolean> listener) {
        this.listener = listener;
    }

    boolean arrive() {
        return arrive;
    }

    /** Waits for the first result. If the database does not answer, there is none, and later calls do not wait again. */
    void awaitFirstTest() {
        tested.completeOnTimeout(false, FIRST_TEST_SECONDS, TimeUnit.SECONDS).join();
    }

    void confirm() {
        if (!arrive) {
            log.info("Notifications of the database arrive again.");
        }
        set(true);
    }

    void missing(String reason) {
        if (arrive) {
            log.info(
                    "Notifications of the database do not arrive: {}. Waiters for locks use the links, and poll. Copies without a direct link"
                            + " use the mailbox table.",
                    reason);
        }
        set(false);
    }

    /** A lost connection (class 08) or a shutdown (class 57) says nothing about notifications. Any other state is a refusal. */
    void failed(SQLException failure) {
        String state = failure.getSQLState();
        if (state != null && !state.startsWith("08") && !state.startsWith("57")) {
            missing(failure.toString());
        }
    }

    private void set(boolean result) {
        arrive = result;
        listener.accept(result);
        tested.complete(true);
    }
}
