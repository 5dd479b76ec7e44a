package io.coordination.discovery;

import io.coordination.channel.Body;
import io.coordination.channel.Destination;
import io.coordination.channel.Frame;
import io.coordination.channel.Greeting;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Frames of a link as bytes, for pipes through the store; see {@code docs/wire.md}. */
final class FrameBytes extends WireReader {
    /** More than a link writes at once. */
    static final int LONGEST = 512 << 10;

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

    private FrameBytes(byte[] bytes) {
        super(bytes);
    }

    static byte[] write(List<Frame> frames) {
        WireWriter to = new WireWriter(LONGEST);
        frames.forEach(frame -> write(frame, to));
        return to.toBytes();
    }

    private static void write(Frame frame, WireWriter to) {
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

    static List<Frame> read(byte[] bytes) throws MalformedMessageException {
        FrameBytes from = new FrameBytes(bytes);
        List<Frame> frames = new ArrayList<>();
        try {
            while (from.hasMore()) {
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
            case MESSAGE -> new Frame.Message(signed(), new Destination(text(LONGEST_TEXT)), body(Body.LONGEST));
            case ACKNOWLEDGED -> new Frame.Acknowledged(signed());
            case PING -> new Frame.Ping(signed());
            default -> new Frame.Pong(signed(), signed());
        };
    }

    private Greeting greeting() throws MalformedMessageException {
        Map<String, String> fields = new TreeMap<>();
        for (int left = count(Greeting.MOST_FIELDS, 2); left > 0; left--) {
            fields.put(text(LONGEST_TEXT), text(LONGEST_TEXT));
        }
        return Greeting.of(fields);
    }
}
