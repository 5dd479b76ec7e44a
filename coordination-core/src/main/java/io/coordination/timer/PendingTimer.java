package io.coordination.timer;

import java.time.Instant;

/**
 * A timer that has neither fired nor been cancelled.
 *
 * @param dueAt the time at which it fires, by the database's clock
 */
public record PendingTimer(String topic, String id, Instant dueAt) {}
