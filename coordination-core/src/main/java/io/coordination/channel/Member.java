package io.coordination.channel;

import io.coordination.ProcessId;
import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Another instance, as seen by this process.
 *
 * @param process the most recently linked process of the instance; null if it has never been linked
 * @param address the address at which it is dialed; null if it dials this instance
 * @param roundTrip the round-trip time of the last ping; null if no ping has been answered
 * @param clockDifference how far its wall clock is ahead of the local one, accurate to half a round trip; null if
 *     unknown
 * @param sameGroup whether it has the same voters and timing settings; null if unknown
 * @param problem a human-readable reason why it is not linked; null while it is linked
 * @param detour a human-readable reason why its link goes through the store; null if it does not
 */
public record Member(
        String node,
        @Nullable ProcessId process,
        MemberState state,
        @Nullable URI address,
        @Nullable Duration roundTrip,
        @Nullable Duration clockDifference,
        @Nullable Boolean sameGroup,
        @Nullable String problem,
        @Nullable String detour) {

    /** Creates a member that is not linked through the store. */
    public Member(
            String node,
            @Nullable ProcessId process,
            MemberState state,
            @Nullable URI address,
            @Nullable Duration roundTrip,
            @Nullable Duration clockDifference,
            @Nullable Boolean sameGroup,
            @Nullable String problem) {
        this(node, process, state, address, roundTrip, clockDifference, sameGroup, problem, null);
    }

    /** {@return the linked process, or null if there is no link} */
    public @Nullable ProcessId linked() {
        return state == MemberState.UP ? process : null;
    }
}
