package io.coordination.stomp;

import io.coordination.channel.Body;
import io.coordination.channel.Cause;
import io.coordination.channel.Frame;
import java.time.Duration;
import java.util.List;

/**
 * How one end of a pipe translates between frames of a link and frames of STOMP, without the socket. {@link DialerConversation} is the client
 * of STOMP, {@link HubConversation} the server.
 *
 * <p>Threads: {@code receive} by one at a time, {@code toStomp} by one at a time, the two at the same time.
 */
interface Conversation {

    String VERSION = "1.2";

    void receive(StompFrame frame, Listener listener) throws BadInputException;

    /** Perhaps several frames, or none. Throws {@link IllegalArgumentException} for a frame that this end never sends. */
    List<StompFrame> toStomp(Frame frame);

    /** Whether the other end has said that it understands a {@link Bundle}. */
    boolean takesBundles();

    /** @param body the bundle of these frames */
    StompFrame bundle(List<Frame> frames, Body body);

    /** Whether the link was accepted. From then on larger frames are read, and as many as come. */
    boolean isAccepted();

    /** A bundle has thousands of frames, so it is not read before acceptance. */
    default List<Frame> unbundle(Body body) throws BadInputException {
        if (!isAccepted()) {
            throw BadInputException.malformed("A bundle must not be sent before the link is accepted.");
        }
        return Bundle.read(body);
    }

    static BadInputException otherVersion(String offered) {
        return new BadInputException(
                Cause.VERSION,
                "STOMP " + VERSION + " is spoken here, but the other end speaks \""
                        + Texts.cut(offered, Limits.NAME_CHARACTERS) + "\".");
    }

    interface Listener {

        default void received(Frame frame) {
            received(List.of(frame));
        }

        /** The other end said these at once. */
        void received(List<Frame> frames);

        /** The other end said something that is not allowed. */
        void malformed(Cause cause, String reason);

        /** Sends an answer that is for STOMP alone. */
        void reply(StompFrame frame) throws BadInputException;

        /** Sends a heart-beat in this interval from now on. */
        void beat(Duration interval);

        /** The other end has sent {@code DISCONNECT}. */
        void disconnected();
    }
}
