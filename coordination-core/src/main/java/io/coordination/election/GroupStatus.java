package io.coordination.election;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The state of one group, as seen by one instance.
 *
 * @param leader null if no leader is known
 * @param unchangedFor how long the group has had the same leader, or no leader
 * @param last the latest known election, or null if there was none
 */
public record GroupStatus(
        String group,
        Phase phase,
        GroupSettings settings,
        @Nullable Leader leader,
        Duration unchangedFor,
        @Nullable ElectionResult last) {}
