package io.coordination.spring.event;

import io.coordination.election.Leader;
import org.jspecify.annotations.Nullable;

/**
 * Application event published when a group gets a new leader or loses its leader.
 *
 * @param leader the new leader, or null if there is none
 */
public record LeaderChanged(String group, @Nullable Leader leader) {}
