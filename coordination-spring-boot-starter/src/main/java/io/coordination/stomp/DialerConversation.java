package io.coordination.stomp;

import io.coordination.channel.Body;
import io.coordination.channel.Frame;
import java.util.List;

/** The client side of a {@link Conversation}, used by the instance that opened the connection. */
final class DialerConversation implements Conversation {

    private static final String PROOF_RECEIPT = "proof";

    private static final StompFrame BUNDLE_FRAME =
            StompFrame.of(StompCommand.SEND).with("destination", Bundle.DESTINATION);

    private final String host;
    private volatile boolean isAccepted;
    private volatile boolean supportsBundles;

    DialerConversation(String host) {
        this.host = host;
    }

    @Override
    public boolean isAccepted() {
        return isAccepted;
    }

    @Override
    public void receive(StompFrame frame, Listener listener) throws BadInputException {
        switch (frame.command()) {
            case CONNECTED -> {
                if (!frame.requiredHeader("version").equals(VERSION)) {
                    throw Conversation.unsupportedVersion(frame.requiredHeader("version"));
                }
                listener.onReceived(new Frame.Welcome(FrameMapper.readGreeting(frame), FrameMapper.readProof(frame)));
            }
            case RECEIPT -> {
                if (frame.requiredHeader("receipt-id").equals(PROOF_RECEIPT)) {
                    isAccepted = true;
                    listener.reply(subscribe("1", Bundle.DESTINATION));
                    listener.onReceived(new Frame.Accepted());
                } else {
                    listener.onReceived(new Frame.Acknowledged(frame.positiveNumberHeader("receipt-id")));
                }
            }
            case MESSAGE -> {
                if (frame.requiredHeader("destination").equals(Bundle.DESTINATION)) {
                    List<Frame> bundled = unbundle(frame.body());
                    supportsBundles = true;
                    listener.onReceived(bundled);
                } else {
                    listener.onReceived(FrameMapper.read(frame));
                }
            }
            case ERROR ->
                listener.onReceived(new Frame.Refused(TextSanitizer.sanitizeReason(
                        frame.body().length() > 0
                                ? frame.text()
                                : frame.header("message").orElse("no reason was given"))));
            default -> throw BadInputException.malformed("A hub must not send " + frame.command() + " frames.");
        }
    }

    @Override
    public boolean supportsBundles() {
        return supportsBundles;
    }

    @Override
    public StompFrame toBundleFrame(List<Frame> frames, Body body) {
        return BUNDLE_FRAME.with(body);
    }

    @Override
    public List<StompFrame> toStomp(Frame frame) {
        if (frame instanceof Frame.Hello hello) {
            StompFrame connect = StompFrame.of(StompCommand.CONNECT)
                    .with("accept-version", VERSION)
                    .with("host", host)
                    .with("heart-beat", "0,0");
            return List.of(FrameMapper.withGreeting(connect, hello.greeting()));
        } else if (frame instanceof Frame.Proof proof) {
            StompFrame send = StompFrame.of(StompCommand.SEND)
                    .with("destination", FrameMapper.PROOF)
                    .with("receipt", PROOF_RECEIPT);
            // Subscribe first, so that no message sent right after the link is accepted is missed
            return List.of(subscribe("0", FrameMapper.ALL_DESTINATIONS), FrameMapper.withProof(send, proof.proof()));
        } else if (frame instanceof Frame.Acknowledged acknowledged) {
            return List.of(StompFrame.of(StompCommand.ACK).with("id", acknowledged.number()));
        }
        StompFrame send = FrameMapper.write(StompCommand.SEND, frame);
        String number = send.headers().get(FrameMapper.NUMBER_HEADER);
        return List.of(number == null ? send : send.with("receipt", number));
    }

    private static StompFrame subscribe(String id, String destination) {
        return StompFrame.of(StompCommand.SUBSCRIBE)
                .with("id", id)
                .with("destination", destination)
                .with("ack", "client");
    }
}
