package io.coordination.channel;

import java.util.Set;

/** The states of a link, and the frames that the remote end may send in each state. Any other frame closes the link. */
enum LinkState {
    /** The connection is not open yet. */
    OPENING(Set.of()),
    /** The dialer has sent {@link Frame.Hello}. */
    GREETED(Set.of(Frame.Welcome.class, Frame.Refused.class)),
    /** The dialer has sent {@link Frame.Proof}. */
    PROVED(Set.of(Frame.Accepted.class, Frame.Refused.class)),
    /** The acceptor is waiting for {@link Frame.Hello}. */
    WAITING(Set.of(Frame.Hello.class, Frame.Refused.class)),
    /** The acceptor has sent {@link Frame.Welcome}. */
    WELCOMED(Set.of(Frame.Proof.class, Frame.Refused.class)),
    /** Both ends have proved that they belong to the cluster. */
    UP(Set.of(Frame.Message.class, Frame.Acknowledged.class, Frame.Ping.class, Frame.Pong.class, Frame.Refused.class)),
    /** No more frames are sent or received. */
    CLOSED(Set.of());

    private final Set<Class<? extends Frame>> allowedFrames;

    LinkState(Set<Class<? extends Frame>> allowedFrames) {
        this.allowedFrames = allowedFrames;
    }

    boolean allows(Frame frame) {
        return allowedFrames.contains(frame.getClass());
    }

    boolean isInHandshake() {
        return this != UP && this != CLOSED;
    }
}
