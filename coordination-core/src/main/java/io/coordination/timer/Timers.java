package io.coordination.timer;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Publishes messages to durable topics at a later time. A timer is identified by its topic and an id of 1 to 255
 * characters, which is compared exactly. It fires once, and never early by the database's clock.
 *
 * <p>Setting and cancelling are part of the caller's transaction, and are committed at once if there is none. They
 * wait for other open transactions that have set or cancelled the same timer.
 *
 * <p>Each method throws {@link IllegalArgumentException} for an invalid id, time or header, and for a topic that is
 * not durable. A payload that cannot be stored causes a {@link io.coordination.causal.MessageRefusedException}, and a
 * transaction that is read-only or uses another database causes an {@link IllegalStateException}. Nothing is written
 * in these cases. Exceptions of the database reach the caller.
 *
 * <p>Thread-safe. Each method blocks for the database.
 */
public interface Timers {

    /**
     * Sets a timer, and replaces a pending one with the same topic and id.
     *
     * @param time between 1970 and 100 years from now. If it has passed, the timer fires after the commit
     */
    default void publishAt(String topic, String id, Object payload, Instant time) {
        publishAt(topic, id, payload, time, Map.of());
    }

    /** Like {@link #publishAt(String, String, Object, Instant)}, with headers for the message. */
    void publishAt(String topic, String id, Object payload, Instant time, Map<String, String> headers);

    /**
     * Sets a timer, and replaces a pending one with the same topic and id.
     *
     * @param delay between zero and 100 years. The database counts it from this call
     */
    default void publishAfter(String topic, String id, Object payload, Duration delay) {
        publishAfter(topic, id, payload, delay, Map.of());
    }

    /** Like {@link #publishAfter(String, String, Object, Duration)}, with headers for the message. */
    void publishAfter(String topic, String id, Object payload, Duration delay, Map<String, String> headers);

    /**
     * Cancels a timer.
     *
     * @return true if the timer was pending. It then never fires, unless the caller's transaction is rolled back. False
     *     if it has fired, was cancelled, or was never set
     */
    boolean cancel(String topic, String id);

    /** {@return the timer if it is pending} It may fire right afterwards, so let {@link #cancel} decide a race. */
    Optional<PendingTimer> find(String topic, String id);
}
