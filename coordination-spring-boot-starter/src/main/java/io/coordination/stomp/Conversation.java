package io.coordination.stomp;

import io.coordination.channel.Body;
import io.coordination.channel.Cause;
import io.coordination.channel.Frame;
import java.time.Duration;
import java.util.List;

/**
 * Translates between link frames and STOMP frames for one end of a {@code Pipe} (a connection between two instances),
 * independently of the socket. {@link DialerConversation} is the STOMP client, which opens the connection, and
 * {@link HubConversation} is the server, which accepts it.
 *
 * <p>{@code receive} and {@code toStomp} may run concurrently with each other, but each must be called by only one
 * thread at a time.
 */
interface Conversation {

    String VERSION = "1.2";

    void receive(StompFrame frame, Listener listener) throws BadInputException;

    /**
     * Translates a link frame into zero or more STOMP frames. Throws {@link IllegalArgumentException} for a frame that
     * this end never sends.
     */
    List<StompFrame> toStomp(Frame frame);

    /** Whether the remote end has announced support for {@link Bundle}. */
    boolean supportsBundles();

    /**
     * Creates the STOMP frame that carries a bundle.
     *
     * @param body the encoded bundle of the given frames
     */
    StompFrame toBundleFrame(List<Frame> frames, Body body);

    /** Whether the link has been accepted. After that, larger frames are allowed and their number is not limited. */
    boolean isAccepted();

    /**
     * Decodes a bundle. A bundle can contain thousands of frames, so it is rejected until the link has been accepted.
     */
    default List<Frame> unbundle(Body body) throws BadInputException {
        if (!isAccepted()) {
            throw BadInputException.malformed("A bundle must not be sent before the link is accepted.");
        }
        return Bundle.read(body);
    }

    static BadInputException unsupportedVersion(String remoteVersion) {
        return new BadInputException(
                Cause.VERSION,
                "This instance supports STOMP " + VERSION + ", but the remote end uses \""
                        + TextSanitizer.truncate(remoteVersion, Limits.MAX_NAME_LENGTH) + "\".");
    }

    interface Listener {

        default void onReceived(Frame frame) {
            onReceived(List.of(frame));
        }

        /** Called with frames that the remote end sent together. */
        void onReceived(List<Frame> frames);

        /** Called when the remote end has sent invalid input. */
        void onMalformed(Cause cause, String reason);

        /** Sends a reply that exists only at the STOMP level. */
        void reply(StompFrame frame) throws BadInputException;

        /** Starts sending heartbeats at the given interval. */
        void startHeartbeats(Duration interval);

        /** Called when the remote end has sent {@code DISCONNECT}. */
        void onDisconnected();
    }
}
