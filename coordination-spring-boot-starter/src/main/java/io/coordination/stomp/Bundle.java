package io.coordination.stomp;

import io.coordination.channel.Body;
import io.coordination.channel.Destination;
import io.coordination.channel.Frame;
import io.coordination.channel.Frame.Acknowledged;
import io.coordination.channel.Frame.Message;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Packs several messages and acknowledgements into the body of one frame, because the overhead of a frame exceeds the
 * size of a small message.
 */
final class Bundle extends WireReader {

    /** A reserved destination that no receiver can use. An endpoint that subscribes or sends to it supports bundles. */
    static final String DESTINATION = FrameMapper.ROOT + "links/bundle";

    private static final int CONTROL = 0;
    private static final int DATA = 1;
    private static final int ACKNOWLEDGED = 2;
    private static final int MAX_DESTINATION_LENGTH = 32;
    private static final int MAX_HEADER_BYTES = 64;

    /** The destination of the previous message, which a message with an empty destination inherits. */
    private @Nullable Destination lastDestination;

    private Bundle(Body body) {
        super(body);
    }

    /**
     * {@return the exclusive end index of the frames that fit into a bundle starting at {@code first}, or {@code first}
     * if that frame must be sent alone}
     */
    static int endIndex(List<Frame> frames, int first) {
        int bytes = 0;
        int endIndex = first;
        while (endIndex < frames.size()) {
            Frame frame = frames.get(endIndex);
            bytes += maxEncodedSize(frame);
            if (bytes > Body.LONGEST || !(frame instanceof Message || frame instanceof Acknowledged)) {
                break;
            }
            endIndex++;
        }
        return endIndex;
    }

    private static int maxEncodedSize(Frame frame) {
        return MAX_HEADER_BYTES
                + (frame instanceof Message message ? message.body().length() : 0);
    }

    /** Encodes the frames. The returned body is valid only until the writer is used again. */
    static Body write(List<Frame> frames, WireWriter writer) {
        Destination lastDestination = null;
        for (Frame frame : frames) {
            if (frame instanceof Acknowledged acknowledged) {
                writer.octet(ACKNOWLEDGED);
                writer.number(acknowledged.number(), Long.MAX_VALUE);
            } else if (frame instanceof Message message) {
                writer.octet(message.number() == 0 ? CONTROL : DATA);
                if (message.number() > 0) {
                    writer.number(message.number(), Long.MAX_VALUE);
                }
                boolean isSameDestination = message.destination().equals(lastDestination);
                lastDestination = message.destination();
                if (isSameDestination) {
                    writer.octet(0);
                } else {
                    writer.text(lastDestination.name(), MAX_DESTINATION_LENGTH);
                }
                writer.bytes(message.body());
            }
        }
        return writer.drain();
    }

    static List<Frame> read(Body body) throws BadInputException {
        Bundle bundle = new Bundle(body);
        try {
            List<Frame> frames = new ArrayList<>();
            while (bundle.hasMore()) {
                frames.add(bundle.readFrame());
            }
            return frames;
        } catch (MalformedMessageException | IllegalArgumentException e) {
            throw BadInputException.malformed(String.valueOf(e.getMessage()));
        }
    }

    private Frame readFrame() throws MalformedMessageException {
        int kind = choice(ACKNOWLEDGED);
        long number = kind == CONTROL ? 0 : number(Long.MAX_VALUE);
        if (kind == ACKNOWLEDGED) {
            return new Acknowledged(number);
        } else if (kind == DATA && number == 0) {
            throw malformed("data messages must be numbered from 1");
        }
        String name = text(MAX_DESTINATION_LENGTH);
        if (lastDestination == null || !name.isEmpty()) {
            lastDestination = new Destination(name);
        }
        return new Message(number, lastDestination, body(Body.LONGEST));
    }

    @Override
    protected String source() {
        return "A bundle";
    }
}
