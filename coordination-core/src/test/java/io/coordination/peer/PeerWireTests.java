package io.coordination.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireWriter;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.peer.PeerMessage.Ask;
import io.coordination.peer.PeerMessage.Free;
import io.coordination.peer.PeerMessage.Refused;
import io.coordination.peer.PeerMessage.Stale;
import io.coordination.peer.PeerMessage.Standing;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerWireTests {

    private static final ProcessId BOX_A = WireSamples.BOX_A;
    private static final Resource SEAT = Resource.of("seat", "A-12");
    private static final Moment TIMESTAMP = new Moment(5, 5);
    private static final Duration LEASE = Duration.ofSeconds(10);

    @Test
    void messagesSurviveRoundTrip() throws MalformedMessageException {
        for (long seed = 0; seed < 100; seed++) {
            RandomMessages messages = new RandomMessages(seed);
            for (int kind = 0; kind < messages.kindCount(); kind++) {
                for (int i = 0; i < 5; i++) {
                    Envelope sent = messages.next(kind);
                    assertThat(decode(sent, PeerWire.encode(sent)))
                            .as("seed %d", seed)
                            .isEqualTo(sent);
                }
            }
        }
    }

    @Test
    void everyMessageKindHasALayoutAndUniqueNumber() {
        Set<Class<?>> kinds = new HashSet<>();
        collectMessageTypes(PeerMessage.class, kinds);
        assertThat(PeerWire.KINDS).doesNotHaveDuplicates();
        assertThat(new HashSet<Class<?>>(PeerWire.KINDS)).isEqualTo(kinds);
        assertThat(new RandomMessages(0).kindCount()).isEqualTo(kinds.size());
    }

    @Test
    void encodingIsIndependentOfMapOrder() {
        Map<String, Long> sorted = new TreeMap<>(Map.of("a", 1L, "b", 2L, "c", 3L));
        Map<String, Long> reversed = new TreeMap<String, Long>(sorted).descendingMap();
        assertThat(encode(new Stale(SEAT, TIMESTAMP, new Standing(reversed, 7))))
                .isEqualTo(encode(new Stale(SEAT, TIMESTAMP, new Standing(sorted, 7))));
    }

    /** Verifies the sizes documented in {@code tests/compatibility/FORMATS.md}. */
    @Test
    void typicalMessagesAreSmall() {
        assertThat(encodedSize("ask, first")).as("Ask").isEqualTo(43);
        assertThat(encodedSize("ask, held")).as("renewal").isEqualTo(46);
        assertThat(encodedSize("free")).as("Free").isEqualTo(36);
        assertThat(encodedSize("grant")).as("Grant").isEqualTo(80);
        assertThat(encodedSize("queued, behind another")).as("Queued").isEqualTo(97);
    }

    @Test
    void longOrInvalidReasonIsTruncatedOrSanitized() throws MalformedMessageException {
        String emoji = "\uD83D\uDD11";
        assertThat(roundTripReason("x".repeat(5_000)))
                .hasSize(MessageWriter.MAX_REASON_LENGTH)
                .endsWith("xxx...");
        assertThat(roundTripReason("x".repeat(MessageWriter.MAX_REASON_LENGTH)))
                .isEqualTo("x".repeat(MessageWriter.MAX_REASON_LENGTH));
        assertThat(roundTripReason(emoji.repeat(3_000))).endsWith(emoji + "?...");
        assertThat(roundTripReason(emoji + " and half: \uD83D, \uDD11")).isEqualTo(emoji + " and half: ?, ?");
    }

    @Test
    void reasonNamingLargestGroupIsNotTruncated() throws MalformedMessageException {
        Set<String> voters = new HashSet<>();
        for (int i = 0; i < PeerGroup.MAX_VOTERS; i++) {
            voters.add("%03d".formatted(i) + "x".repeat(125));
        }
        PeerGroup group = new PeerGroup(List.copyOf(voters), LEASE, LEASE, true);
        String reason = "x".repeat(500) + group.inWords();
        assertThat(roundTripReason(reason)).isEqualTo(reason);
    }

    @Test
    void valuesThatReadersWouldRejectAreNotWritten() {
        Ticket ownTicket = new Ticket(4, BOX_A);
        assertNotEncodable(
                createAsk(TIMESTAMP, new Ticket(4, new ProcessId("box-c", 1)), 6, LEASE), "ticket of box-c/1");
        assertNotEncodable(createAsk(new Moment(-1, 0), ownTicket, 6, LEASE), "but is -1");
        assertNotEncodable(createAsk(TIMESTAMP, ownTicket, -1, LEASE), "The base -1");
        assertNotEncodable(
                createAsk(TIMESTAMP, ownTicket, MessageWriter.MAX_BASE + 1, LEASE), "is out of range for a token");
        assertNotEncodable(createAsk(TIMESTAMP, ownTicket, 6, Duration.ofNanos(-1)), "but was -0.000001 ms");
        assertNotEncodable(
                createAsk(TIMESTAMP, ownTicket, 6, MessageWriter.MAX_DURATION.plusNanos(1)), "A duration to be sent");
        assertNotEncodable(
                createAsk(TIMESTAMP, ownTicket, 6, Duration.ofSeconds(Long.MAX_VALUE)), "A duration to be sent");
        assertNotEncodable(new Free(SEAT, TIMESTAMP, "half \uD83D"), "unpaired surrogate");
        assertNotEncodable(new Free(SEAT, TIMESTAMP, "x".repeat(129)), "but has 129");
        Map<String, Long> tooManyVoters = new TreeMap<>();
        for (int i = 0; i <= PeerGroup.MAX_VOTERS; i++) {
            tooManyVoters.put("voter-" + i, 1L);
        }
        assertNotEncodable(new Stale(SEAT, TIMESTAMP, new Standing(tooManyVoters, 0)), "but is 16");
    }

    @Test
    void writerRejectsOversizedMessage() {
        WireWriter writer = new WireWriter();
        for (int i = 0; i < Body.LONGEST - 6; i++) {
            writer.octet(i);
        }
        writer.text("12345", 5);
        assertThat(writer.body().length()).isEqualTo(Body.LONGEST);
        assertThatIllegalArgumentException().isThrownBy(() -> writer.octet(0)).withMessageContaining("65536");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 8, 9, 20})
    void truncatedMessageIsRejected(int length) {
        Envelope envelope = WireSamples.named("ask, first");
        byte[] bytes = PeerWire.encode(envelope).bytes();
        assertThat(decodingError(Arrays.copyOf(bytes, length)))
                .contains(envelope.from().toString())
                .contains("byte " + length)
                .contains("is truncated");
    }

    @Test
    void trailingBytesAreRejected() {
        byte[] bytes = PeerWire.encode(WireSamples.named("ask, first")).bytes();
        assertThat(decodingError(Arrays.copyOf(bytes, bytes.length + 1))).contains("it has trailing bytes: 1");
    }

    @Test
    void malformedMessageExceptionHasNoStackTrace() {
        assertThat(new MalformedMessageException("x").getStackTrace()).isEmpty();
    }

    private static void collectMessageTypes(Class<?> type, Set<Class<?>> kinds) {
        if (type.isSealed()) {
            for (Class<?> permitted : type.getPermittedSubclasses()) {
                collectMessageTypes(permitted, kinds);
            }
        } else {
            kinds.add(type);
        }
    }

    private static Ask createAsk(Moment timestamp, Ticket ticket, long tokenBase, Duration lease) {
        return new Ask(SEAT, timestamp, ticket, tokenBase, lease, false, false);
    }

    private static int encodedSize(String sample) {
        return PeerWire.encode(WireSamples.named(sample)).length();
    }

    private static String roundTripReason(String reason) throws MalformedMessageException {
        Envelope sent = envelope(new Refused(reason));
        return ((Refused) decode(sent, PeerWire.encode(sent)).message()).reason();
    }

    private static String decodingError(byte[] bytes) {
        try {
            throw new AssertionError(
                    "Expected a malformed message, but decoded: " + PeerWire.decode(BOX_A, "box-b", Body.of(bytes)));
        } catch (MalformedMessageException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static void assertNotEncodable(PeerMessage message, String expectedMessage) {
        assertThatIllegalArgumentException().isThrownBy(() -> encode(message)).withMessageContaining(expectedMessage);
    }

    private static Body encode(PeerMessage message) {
        return PeerWire.encode(envelope(message));
    }

    private static Envelope envelope(PeerMessage message) {
        return new Envelope(BOX_A, "box-b", Envelope.ANY, 1, message);
    }

    private static Envelope decode(Envelope sent, Body body) throws MalformedMessageException {
        return PeerWire.decode(sent.from(), sent.to(), body);
    }
}
