package io.coordination.spring.event;

import io.coordination.election.Leadership;

/**
 * Application event published when this instance has lost the leadership of a group or is stepping down. When stepping
 * down, leadership ends once the listeners have returned, or after {@code stop-within}.
 *
 * <p>Listeners must be idempotent. If a slow listener delays this event for 1 s, or for half of {@code stop-within} if
 * that is shorter, it is published ahead of the waiting events, and again in its regular place.
 */
public record LeadershipRevoked(Leadership leadership) {}
