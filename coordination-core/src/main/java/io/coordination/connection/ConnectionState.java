package io.coordination.connection;

import io.coordination.channel.Member;
import io.coordination.channel.MemberState;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateDefinitionBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of a connection. */
public enum ConnectionState {
    /** The connection has not been opened yet, or has ended. */
    DISCONNECTED,
    /** The connection is being opened for the first time, or again after it failed. */
    CONNECTING,
    /** The connection is established. */
    CONNECTED,
    /** The connection was lost and is being reopened. */
    RECONNECTING,
    /** The connection could not be opened, or has broken. */
    FAILED,
    /** The connection is permanently closed. */
    CLOSED;

    /**
     * {@return the allowed transitions, without actions} To add actions, define the same states and transitions
     * yourself. Any state may follow any other, with two exceptions: {@link #CLOSED} is final, and {@link #CONNECTING}
     * is refused while connected. A repeated state is ignored.
     *
     * @param name the name of the definition, used for display, meters and logs
     */
    public static StateDefinition<ConnectionState, Void> definition(String name) {
        StateDefinitionBuilder<ConnectionState, Void> builder = StateDefinition.named(name);
        builder.initial(DISCONNECTED).ends(CLOSED).transitionFromAny(CONNECTING, transition -> transition, CONNECTED);
        for (ConnectionState state : List.of(CONNECTED, RECONNECTING, FAILED, DISCONNECTED, CLOSED)) {
            builder.transitionFromAny(state, transition -> transition);
        }
        return builder.ignoreRepeatedStates().build();
    }

    /** Returns the next state of the connection to the other instances, or null if the state is up to date. */
    @Nullable
    ConnectionState nextStateForLinks(List<Member> members, boolean usesDiscovery) {
        boolean allGone = members.stream().allMatch(member -> member.state() == MemberState.GONE);
        // With discovery, an instance that runs alone counts as linked, because there is no other instance to link with
        boolean isLinked =
                members.stream().anyMatch(member -> member.state() == MemberState.UP) || allGone && usesDiscovery;
        ConnectionState stateWithoutLink = allGone ? FAILED : null;
        return switch (this) {
            case DISCONNECTED -> CONNECTING;
            case CONNECTING -> isLinked ? CONNECTED : null;
            case CONNECTED -> isLinked ? null : RECONNECTING;
            case RECONNECTING -> isLinked ? CONNECTED : stateWithoutLink;
            case FAILED -> isLinked ? CONNECTING : null;
            case CLOSED -> null;
        };
    }
}
