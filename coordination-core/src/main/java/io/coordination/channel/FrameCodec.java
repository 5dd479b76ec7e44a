package io.coordination.channel;

import io.coordination.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes link frames, for TLS and for connections that are tunneled through the store; see
 * {@code tests/compatibility/FORMATS.md}.
 *
 * @hidden
 */
@Internal
public final class FrameCodec extends WireReader {
    /** The maximum length of a group of frames in bytes. A link never writes this much in a single write. */
    public static final int MAX_GROUP_BYTES = 512 << 10;

    /**
     * The maximum number of frames in a group. A link always writes fewer in a single write. Without this limit, each
     * byte of input could allocate an object.
     */
    private static final int MAXIMUM_FRAMES = 4_096;

    /** An upper bound for the header of a message frame: its kind, number, destination and length. */
    private static final int HEADER_BYTES = 48;

    private static final int MAX_TEXT_LENGTH = 8_192;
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
    private @Nullable Destination lastDestination;

    private FrameCodec(byte[] bytes, int offset, int length) {
        super(bytes, offset, length);
    }

    /**
     * {@return the end index, exclusive, of the group that starts at {@code first} and fits into roughly the given
     * number of bytes} The first frame is always included.
     */
    public static int findEndOfGroup(List<Frame> frames, int first, int maximumBytes) {
        int end = first;
        for (int bytes = 0; end < frames.size(); end++) {
            bytes += HEADER_BYTES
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
        WireWriter writer = new WireWriter(MAX_GROUP_BYTES);
        frames.forEach(frame -> write(frame, writer));
        return writer.toBytes();
    }

    static void write(Frame frame, WireWriter writer) {
        switch (frame) {
            case Frame.Hello hello -> {
                writer.octet(HELLO);
                write(hello.greeting(), writer);
            }
            case Frame.Welcome welcome -> {
                writer.octet(WELCOME);
                write(welcome.greeting(), writer);
                writer.text(welcome.proof(), MAX_TEXT_LENGTH);
            }
            case Frame.Proof proof -> {
                writer.octet(PROOF);
                writer.text(proof.proof(), MAX_TEXT_LENGTH);
            }
            case Frame.Accepted _ -> writer.octet(ACCEPTED);
            case Frame.Refused refused -> {
                writer.octet(REFUSED);
                writer.text(refused.reason(), MAX_TEXT_LENGTH);
            }
            case Frame.Message message -> {
                writer.octet(MESSAGE);
                writer.signed(message.number());
                writer.text(message.destination().name(), MAX_TEXT_LENGTH);
                writer.bytes(message.body());
            }
            case Frame.Acknowledged acknowledged -> {
                writer.octet(ACKNOWLEDGED);
                writer.signed(acknowledged.number());
            }
            case Frame.Ping ping -> {
                writer.octet(PING);
                writer.signed(ping.stamp());
            }
            case Frame.Pong pong -> {
                writer.octet(PONG);
                writer.signed(pong.echo());
                writer.signed(pong.wallMicros());
            }
        }
    }

    private static void write(Greeting greeting, WireWriter writer) {
        writer.number(greeting.fields().size(), Greeting.MOST_FIELDS);
        greeting.fields().forEach((name, value) -> {
            writer.text(name, MAX_TEXT_LENGTH);
            writer.text(value, MAX_TEXT_LENGTH);
        });
    }

    /** {@return the frames decoded from the given slice of an array} Their bodies are not copied. */
    public static List<Frame> read(byte[] bytes, int offset, int length) throws MalformedMessageException {
        FrameCodec reader = new FrameCodec(bytes, offset, length);
        List<Frame> frames = new ArrayList<>();
        try {
            while (reader.hasMore()) {
                if (frames.size() == MAXIMUM_FRAMES) {
                    throw reader.malformed("it has more than " + MAXIMUM_FRAMES + " frames");
                }
                frames.add(reader.readFrame());
            }
        } catch (IllegalArgumentException invalid) {
            throw reader.malformed(String.valueOf(invalid.getMessage()));
        }
        return frames;
    }

    private Frame readFrame() throws MalformedMessageException {
        return switch (choice(PONG)) {
            case HELLO -> new Frame.Hello(readGreeting());
            case WELCOME -> new Frame.Welcome(readGreeting(), text(MAX_TEXT_LENGTH));
            case PROOF -> new Frame.Proof(text(MAX_TEXT_LENGTH));
            case ACCEPTED -> new Frame.Accepted();
            case REFUSED -> new Frame.Refused(text(MAX_TEXT_LENGTH));
            case MESSAGE -> new Frame.Message(signed(), readDestination(), body(Body.LONGEST));
            case ACKNOWLEDGED -> new Frame.Acknowledged(signed());
            case PING -> new Frame.Ping(signed());
            default -> new Frame.Pong(signed(), signed());
        };
    }

    private Destination readDestination() throws MalformedMessageException {
        if (lastDestination == null || !skipText(lastDestination.name())) {
            lastDestination = new Destination(text(MAX_TEXT_LENGTH));
        }
        return lastDestination;
    }

    private Greeting readGreeting() throws MalformedMessageException {
        Map<String, String> fields = new TreeMap<>();
        for (int remaining = count(Greeting.MOST_FIELDS, 2); remaining > 0; remaining--) {
            fields.put(text(MAX_TEXT_LENGTH), text(MAX_TEXT_LENGTH));
        }
        return Greeting.of(fields);
    }
}
