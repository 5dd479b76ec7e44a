package io.coordination.stomp;

import io.coordination.channel.Cause;
import io.coordination.channel.Destination;
import io.coordination.channel.Frame;
import io.coordination.channel.Greeting;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Maps link frames to and from STOMP frames. Messages, pings, pongs and the dialer's refusal become SEND frames from
 * the dialer (the STOMP client) and MESSAGE frames from the hub (the STOMP server). The greetings and authentication
 * proofs of the handshake are carried in the headers of other frames.
 */
final class FrameMapper {

    static final String ROOT = "/coordination/";
    static final String ALL_DESTINATIONS = ROOT + "*";
    static final String PROOF = ROOT + "proof";
    static final String NUMBER_HEADER = "coordination-number";

    private static final String HEADER_PREFIX = "coordination-";
    private static final String PROOF_HEADER = HEADER_PREFIX + "proof";
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/=]{0,512}");

    private static final String PING = ROOT + "ping";
    private static final String PONG = ROOT + "pong";
    private static final String REFUSED = ROOT + "refused";
    private static final String STAMP_HEADER = "coordination-stamp";
    private static final String ECHO_HEADER = "coordination-echo";
    private static final String WALL_CLOCK_HEADER = "coordination-wall-micros";

    /** Destinations used by the link itself, which must not be used as receiver names. */
    private static final Set<String> RESERVED_DESTINATIONS = Set.of(PROOF, PING, PONG, REFUSED);

    private FrameMapper() {}

    /**
     * Converts a link frame to a STOMP frame. The command must be SEND or MESSAGE. Throws
     * {@link IllegalArgumentException} for frames that are valid in only one direction.
     */
    static StompFrame write(StompCommand command, Frame frame) {
        return switch (frame) {
            case Frame.Message message -> message(command, message);
            case Frame.Ping ping -> createFrame(command, PING).with(STAMP_HEADER, ping.stamp());
            case Frame.Pong pong ->
                createFrame(command, PONG).with(ECHO_HEADER, pong.echo()).with(WALL_CLOCK_HEADER, pong.wallMicros());
            case Frame.Refused refused ->
                createFrame(command, REFUSED)
                        .withText(TextSanitizer.truncate(refused.reason(), Limits.MAX_REASON_LENGTH));
            default ->
                throw new IllegalArgumentException(
                        "This end of a link must not send " + frame.getClass().getSimpleName() + ".");
        };
    }

    private static StompFrame message(StompCommand command, Frame.Message message) {
        String destination = ROOT + message.destination();
        if (RESERVED_DESTINATIONS.contains(destination)) {
            throw new IllegalArgumentException(
                    "A receiver must not be named \"" + message.destination() + "\": the name is reserved.");
        }
        StompFrame stompFrame = createFrame(command, destination).with(message.body());
        return message.number() == 0 ? stompFrame : stompFrame.with(NUMBER_HEADER, message.number());
    }

    private static StompFrame createFrame(StompCommand command, String destination) {
        return StompFrame.of(command).with("destination", destination);
    }

    static Frame read(StompFrame frame) throws BadInputException {
        String destination = frame.requiredHeader("destination");
        return switch (destination) {
            case PING -> new Frame.Ping(frame.numberHeader(STAMP_HEADER));
            case PONG -> new Frame.Pong(frame.numberHeader(ECHO_HEADER), frame.numberHeader(WALL_CLOCK_HEADER));
            case REFUSED -> new Frame.Refused(TextSanitizer.sanitizeReason(frame.text()));
            case PROOF -> throw BadInputException.malformed("The destination " + PROOF + " is not allowed here.");
            default ->
                new Frame.Message(
                        frame.header(NUMBER_HEADER).isPresent() ? frame.positiveNumberHeader(NUMBER_HEADER) : 0,
                        parseDestination(destination),
                        frame.body());
        };
    }

    private static Destination parseDestination(String destination) throws BadInputException {
        try {
            return new Destination(destination.startsWith(ROOT) ? destination.substring(ROOT.length()) : "");
        } catch (IllegalArgumentException e) {
            throw unknownDestination(destination);
        }
    }

    static BadInputException unknownDestination(String destination) {
        return new BadInputException(
                Cause.DESTINATION,
                "There is no destination \"" + destination + "\". Destinations must start with " + ROOT + ".");
    }

    /**
     * Adds the greeting as headers. STOMP does not escape headers in CONNECT and CONNECTED frames, so names and values
     * are URL-encoded.
     */
    static StompFrame withGreeting(StompFrame frame, Greeting greeting) {
        StompFrame result = frame;
        for (Map.Entry<String, String> field : greeting.fields().entrySet()) {
            String name = HEADER_PREFIX + URLEncoder.encode(field.getKey(), StandardCharsets.UTF_8);
            if (name.equals(PROOF_HEADER)) {
                throw new IllegalArgumentException(
                        "A greeting must not have a field named \"proof\": the proof is sent separately.");
            }
            result = result.with(name, URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8));
        }
        return result;
    }

    static Greeting readGreeting(StompFrame frame) throws BadInputException {
        Map<String, String> fields = new TreeMap<>();
        try {
            frame.headers().forEach((name, value) -> {
                if (name.startsWith(HEADER_PREFIX) && !name.equals(PROOF_HEADER)) {
                    fields.put(urlDecode(name.substring(HEADER_PREFIX.length())), urlDecode(value));
                }
            });
            return Greeting.of(fields);
        } catch (IllegalArgumentException e) {
            throw BadInputException.malformed("A greeting cannot be read: " + e.getMessage());
        }
    }

    private static String urlDecode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    static StompFrame withProof(StompFrame frame, String proof) {
        if (!BASE64.matcher(proof).matches()) {
            throw new IllegalArgumentException("A proof must be at most 512 characters of base64.");
        }
        return proof.isEmpty() ? frame : frame.with(PROOF_HEADER, proof);
    }

    static String readProof(StompFrame frame) throws BadInputException {
        String proof = frame.header(PROOF_HEADER).orElse("");
        if (!BASE64.matcher(proof).matches()) {
            throw BadInputException.malformed(
                    "The header " + PROOF_HEADER + " must be at most 512 characters of base64.");
        }
        return proof;
    }
}
