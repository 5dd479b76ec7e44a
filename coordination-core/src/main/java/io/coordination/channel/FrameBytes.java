package io.coordination.channel;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes link frames, for TLS and for pipes through the store; see {@code docs/wire.md}. For internal use
 * only.
 */
public final class FrameBytes extends WireReader {
    /** The maximum length of a group of frames. A single write of a link is always smaller. */
    public static final int LONGEST = 512 << 10;

    /**
     * A single write of a link always has fewer frames. Without this limit, each byte of input could allocate an
     * object.
     */
    private static final int MAXIMUM_FRAMES = 4_096;

    /** Enough for the kind, number, destination and length of a message. */
    private static final int HEAD_BYTES = 48;

    private static final int LONGEST_TEXT = 8_192;
    private static final int HELLO = 0;
    private static final int WELCOME = 1;
    private static final int PROOF = 2;
    private static final int ACCEPTED = 3;
    private static final int REFUSED = 4;
    private static final int MESSAGE = 5;
    private static final int ACKNOWLEDGED = 6;
    private static final int PING = 7;
    private static final int PONG = 8;

    /** The destination of the previous message, which the next message is likely to share. */
    private @Nullable Destination last;

    private FrameBytes(byte[] bytes, int offset, int length) {
        super(bytes, offset, length);
    }

    /**
     * {@return the end index, exclusive, of the group that starts at {@code first} and fits into roughly the given
     * number of bytes} The first frame is always included.
     */
    public static int endOfGroup(List<Frame> frames, int first, int maximumBytes) {
        int end = first;
        for (int bytes = 0; end < frames.size(); end++) {
            bytes += HEAD_BYTES
                    + (frames.get(end) instanceof Frame.Message message
                            ? message.body().length()
                            : 0);
            if (bytes > maximumBytes && end > first) {
                break;
            }
        }
        return end;
    }

    /** {@return the encoded frames} */
    public static byte[] write(List<Frame> frames) {
        WireWriter to = new WireWriter(LONGEST);
        frames.forEach(frame -> write(frame, to));
        return to.toBytes();
    }

    static void write(Frame frame, WireWriter to) {
        if (frame instanceof Frame.Hello hello) {
            to.octet(HELLO);
            write(hello.greeting(), to);
        } else if (frame instanceof Frame.Welcome welcome) {
            to.octet(WELCOME);
            write(welcome.greeting(), to);
            to.text(welcome.proof(), LONGEST_TEXT);
        } else if (frame instanceof Frame.Proof proof) {
            to.octet(PROOF);
            to.text(proof.proof(), LONGEST_TEXT);
        } else if (frame instanceof Frame.Accepted) {
            to.octet(ACCEPTED);
        } else if (frame instanceof Frame.Refused refused) {
            to.octet(REFUSED);
            to.text(refused.reason(), LONGEST_TEXT);
        } else if (frame instanceof Frame.Message message) {
            to.octet(MESSAGE);
            to.signed(message.number());
            to.text(message.destination().name(), LONGEST_TEXT);
            to.bytes(message.body());
        } else if (frame instanceof Frame.Acknowledged acknowledged) {
            to.octet(ACKNOWLEDGED);
            to.signed(acknowledged.number());
        } else if (frame instanceof Frame.Ping ping) {
            to.octet(PING);
            to.signed(ping.stamp());
        } else if (frame instanceof Frame.Pong pong) {
            to.octet(PONG);
            to.signed(pong.echo());
            to.signed(pong.wallMicros());
        }
    }

    private static void write(Greeting greeting, WireWriter to) {
        to.number(greeting.fields().size(), Greeting.MOST_FIELDS);
        greeting.fields().forEach((name, value) -> {
            to.text(name, LONGEST_TEXT);
            to.text(value, LONGEST_TEXT);
        });
    }

    /** {@return the frames decoded from the given slice of an array} Their bodies are not copied. */
    public static List<Frame> read(byte[] bytes, int offset, int length) throws MalformedMessageException {
        FrameBytes from = new FrameBytes(bytes, offset, length);
        List<Frame> frames = new ArrayList<>();
        try {
            while (from.hasMore()) {
                if (frames.size() == MAXIMUM_FRAMES) {
                    throw from.malformed("it has more than " + MAXIMUM_FRAMES + " frames");
                }
                frames.add(from.frame());
            }
        } catch (IllegalArgumentException refused) {
            throw from.malformed(String.valueOf(refused.getMessage()));
        }
        return frames;
    }

    private Frame frame() throws MalformedMessageException {
        return switch (choice(PONG)) {
            case HELLO -> new Frame.Hello(greeting());
            case WELCOME -> new Frame.Welcome(greeting(), text(LONGEST_TEXT));
            case PROOF -> new Frame.Proof(text(LONGEST_TEXT));
            case ACCEPTED -> new Frame.Accepted();
            case REFUSED -> new Frame.Refused(text(LONGEST_TEXT));
            case MESSAGE -> new Frame.Message(signed(), destination(), body(Body.LONGEST));
            case ACKNOWLEDGED -> new Frame.Acknowledged(signed());
            case PING -> new Frame.Ping(signed());
            default -> new Frame.Pong(signed(), signed());
        };
    }

    private Destination destination() throws MalformedMessageException {
        if (last == null || !skipText(last.name())) {
            last = new Destination(text(LONGEST_TEXT));
        }
        return last;
    }

    private Greeting greeting() throws MalformedMessageException {
        Map<String, String> fields = new TreeMap<>();
        for (int left = count(Greeting.MOST_FIELDS, 2); left > 0; left--) {
            fields.put(text(LONGEST_TEXT), text(LONGEST_TEXT));
        }
        return Greeting.of(fields);
    }
}
