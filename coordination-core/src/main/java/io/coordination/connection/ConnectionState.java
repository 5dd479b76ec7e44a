package io.coordination.connection;

import io.coordination.channel.Member;
import io.coordination.channel.MemberState;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateDefinitionBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of a connection. */
public enum ConnectionState {
    /** It was not opened yet, or was closed on purpose. */
    DISCONNECTED,
    /** It is being opened for the first time, or again after it had failed. */
    CONNECTING,
    /** It works. */
    CONNECTED,
    /** It was cut, and is being opened again. */
    RECONNECTING,
    /** It could not be opened, and is not being tried now. */
    FAILED,
    /** It was closed for good. */
    CLOSED;

    /**
     * {@return the allowed transitions, without actions} For actions, define the same states and transitions yourself.
     *
     * @param name of the definition, for people, meters and logs
     */
    public static StateDefinition<ConnectionState, Void> definition(String name) {
        StateDefinitionBuilder<ConnectionState, Void> builder = StateDefinition.named(name);
        return builder.initial(DISCONNECTED)
                .ends(CLOSED)
                .transition(DISCONNECTED, CONNECTING)
                .transition(CONNECTING, CONNECTED)
                .transition(CONNECTING, FAILED)
                .transition(CONNECTING, DISCONNECTED)
                .transition(CONNECTED, RECONNECTING)
                .transition(CONNECTED, DISCONNECTED)
                .transition(RECONNECTING, CONNECTED)
                .transition(RECONNECTING, FAILED)
                .transition(RECONNECTING, DISCONNECTED)
                .transition(FAILED, CONNECTING)
                .transitionFromAny(CLOSED, plain -> plain)
                .build();
    }

    /** Returns the next state of the connection to the other instances; null if this one is right. */
    @Nullable
    ConnectionState nextOfLinks(List<Member> members, boolean areDiscovered) {
        boolean isHopeless = members.stream().allMatch(member -> member.state() == MemberState.GONE);
        // The only copy of an application lacks no link
        boolean isLinked =
                members.stream().anyMatch(member -> member.state() == MemberState.UP) || isHopeless && areDiscovered;
        ConnectionState withoutLink = isHopeless ? FAILED : null;
        return switch (this) {
            case DISCONNECTED -> CONNECTING;
            case CONNECTING -> isLinked ? CONNECTED : null;
            case CONNECTED -> isLinked ? null : RECONNECTING;
            case RECONNECTING -> isLinked ? CONNECTED : withoutLink;
            case FAILED -> isLinked ? CONNECTING : null;
            case CLOSED -> null;
        };
    }
}
