package io.coordination.spring.event;

import io.coordination.election.Leadership;

/**
 * Application event published when this instance has lost the leadership of a group or is stepping down. When stepping
 * down, leadership ends once the listeners have returned, or after {@code stop-within}.
 */
public record LeadershipRevoked(Leadership leadership) {}
