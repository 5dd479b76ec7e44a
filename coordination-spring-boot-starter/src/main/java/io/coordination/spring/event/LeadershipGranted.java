package io.coordination.spring.event;

import io.coordination.election.Leadership;

/**
 * Application event published when this instance becomes the leader of a group. Listeners may block, and should stop
 * their work on {@link LeadershipRevoked}.
 */
public record LeadershipGranted(Leadership leadership) {}
