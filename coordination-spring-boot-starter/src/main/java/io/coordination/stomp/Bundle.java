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
    private static final int LONGEST_DESTINATION = 32;
    private static final int LONGEST_HEAD = 64;

    /** The destination of the previous message, which a message with an empty destination inherits. */
    private @Nullable Destination last;

    private Bundle(Body body) {
        super(body);
    }

    /**
     * {@return the index after the last frame that fits into a bundle starting at {@code first}, or {@code first} if
     * that frame must be sent alone}
     */
    static int end(List<Frame> frames, int first) {
        int bytes = 0;
        int end = first;
        while (end < frames.size()) {
            Frame frame = frames.get(end);
            bytes += mostBytes(frame);
            if (bytes > Body.LONGEST || !(frame instanceof Message || frame instanceof Acknowledged)) {
                break;
            }
            end++;
        }
        return end;
    }

    private static int mostBytes(Frame frame) {
        return LONGEST_HEAD + (frame instanceof Message message ? message.body().length() : 0);
    }

    /** The returned body is valid only until the writer is used again. */
    static Body write(List<Frame> frames, WireWriter to) {
        Destination last = null;
        for (Frame frame : frames) {
            if (frame instanceof Acknowledged acknowledged) {
                to.octet(ACKNOWLEDGED);
                to.number(acknowledged.number(), Long.MAX_VALUE);
            } else if (frame instanceof Message message) {
                to.octet(message.number() == 0 ? CONTROL : DATA);
                if (message.number() > 0) {
                    to.number(message.number(), Long.MAX_VALUE);
                }
                boolean isSame = message.destination().equals(last);
                last = message.destination();
                if (isSame) {
                    to.octet(0);
                } else {
                    to.text(last.name(), LONGEST_DESTINATION);
                }
                to.bytes(message.body());
            }
        }
        return to.drain();
    }

    static List<Frame> read(Body body) throws BadInputException {
        Bundle bundle = new Bundle(body);
        try {
            List<Frame> frames = new ArrayList<>();
            while (bundle.hasMore()) {
                frames.add(bundle.next());
            }
            return frames;
        } catch (MalformedMessageException | IllegalArgumentException e) {
            throw BadInputException.malformed(String.valueOf(e.getMessage()));
        }
    }

    private Frame next() throws MalformedMessageException {
        int kind = choice(ACKNOWLEDGED);
        long number = kind == CONTROL ? 0 : number(Long.MAX_VALUE);
        if (kind == ACKNOWLEDGED) {
            return new Acknowledged(number);
        } else if (kind == DATA && number == 0) {
            throw malformed("data messages must be numbered from 1");
        }
        String name = text(LONGEST_DESTINATION);
        if (last == null || !name.isEmpty()) {
            last = new Destination(name);
        }
        return new Message(number, last, body(Body.LONGEST));
    }

    @Override
    protected String source() {
        return "A bundle";
    }
}
