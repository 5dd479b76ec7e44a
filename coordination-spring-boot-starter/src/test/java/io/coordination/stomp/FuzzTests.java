package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Cause;
import io.coordination.channel.Frame;
import io.coordination.channel.Greeting;
import io.coordination.runtime.LogText;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds large amounts of malformed input to the readers of both ends. Each input is read in one piece and again in
 * several pieces. Both reads must produce the same events, no exception may be thrown, and the retained memory must
 * stay within its limit. Use {@code -Dcoordination.fuzz.inputs=1000000} for a longer run, and
 * {@code -Dcoordination.fuzz.seed=N} for different inputs.
 */
@Tag("system")
class FuzzTests {

    private static final Logger LOG = LoggerFactory.getLogger(FuzzTests.class);

    private static final int INPUT_COUNT = Integer.getInteger("coordination.fuzz.inputs", 40_000);
    private static final long SEED = Long.getLong("coordination.fuzz.seed", 20_261_124);

    private static final int SMALL_OBJECTS_BYTES = 8 * 1024;

    private static final String CONNECT = "CONNECT\naccept-version:1.2\nhost:x\n\n\0";
    private static final String PROOF_AND_SUBSCRIBE = "SEND\ndestination:/coordination/proof\nreceipt:proof\n\n\0"
            + "SUBSCRIBE\nid:s\ndestination:/coordination/*\nack:client\n\n\0";

    private final List<byte[]> corpus = MalformedFrames.loadAll();
    private final Map<String, Integer> eventCounts = new TreeMap<>();

    /** Reads input, and records all resulting events. */
    private static final class RecordingReader implements Conversation.Listener {

        final List<Object> events = new ArrayList<>();
        final Conversation conversation;
        final FrameReader reader;
        boolean hasStopped;

        RecordingReader(Conversation conversation) {
            this.conversation = conversation;
            this.reader = new FrameReader(conversation, this);
        }

        void read(byte[] bytes, int from, int to) {
            ByteBuffer piece = ByteBuffer.wrap(bytes, from, to - from);
            reader.read(piece);
            assertThat(piece.hasRemaining()).isFalse();
        }

        void checkRetainedMemory() {
            // The size of the buffer for the largest frame is a power of two
            int maxFrameBytes = conversation.isAccepted()
                    ? 3 * Limits.MAX_BODY_BYTES
                    : 2 * Limits.MAX_FRAME_BYTES_BEFORE_ACCEPTANCE;
            assertThat(ReachableObjects.from(reader, this).bytes()).isLessThan(maxFrameBytes + SMALL_OBJECTS_BYTES);
        }

        @Override
        public void onMalformed(Cause cause, String reason) {
            assertThat(hasStopped)
                    .as("an error was reported after a fatal error")
                    .isFalse();
            assertThat(reason).isNotBlank().hasSizeLessThan(600);
            assertThat(reason).isEqualTo(LogText.of(reason));
            hasStopped = cause != Cause.DESTINATION;
            conversation
                    .toStomp(new Frame.Refused(reason))
                    .forEach(frame -> assertThat(StompCodec.write(frame).array())
                            .hasSizeLessThan(Limits.MAX_FRAME_BYTES_BEFORE_ACCEPTANCE));
            events.add(cause + " " + reason);
        }

        @Override
        public void onReceived(List<Frame> frames) {
            assertThat(hasStopped).isFalse();
            frames.forEach(frame -> {
                if (frame instanceof Frame.Refused refused) {
                    assertThat(refused.reason()).isEqualTo(LogText.of(refused.reason()));
                }
            });
            events.addAll(frames);
        }

        @Override
        public void reply(StompFrame frame) {
            events.add(frame);
            assertThat(StompCodec.write(frame).array()).isNotEmpty();
        }

        @Override
        public void startHeartbeats(Duration interval) {
            assertThat(interval).isBetween(Limits.MIN_HEART_BEAT, Limits.MAX_HEART_BEAT);
        }

        @Override
        public void onDisconnected() {
            events.add("goodbye");
        }
    }

    private RecordingReader newHubReader() {
        return new RecordingReader(new HubConversation());
    }

    private RecordingReader newAcceptedHubReader() {
        RecordingReader hub = newHubReader();
        byte[] handshake = (CONNECT + PROOF_AND_SUBSCRIBE).getBytes(StandardCharsets.UTF_8);
        hub.read(handshake, 0, handshake.length);
        hub.conversation.toStomp(new Frame.Accepted());
        return hub;
    }

    private RecordingReader newDialerReader() {
        return new RecordingReader(new DialerConversation("x"));
    }

    private RecordingReader newAcceptedDialerReader() {
        RecordingReader dialer = newDialerReader();
        byte[] receipt = "RECEIPT\nreceipt-id:proof\n\n\0".getBytes(StandardCharsets.UTF_8);
        dialer.read(receipt, 0, receipt.length);
        return dialer;
    }

    private final List<Supplier<RecordingReader>> readerFactories = List.of(
            this::newHubReader, this::newAcceptedHubReader, this::newDialerReader, this::newAcceptedDialerReader);

    @Test
    void malformedFramesParseTheSameInAnyFragmentation() {
        Random random = new Random(SEED);
        corpus.forEach(input -> readerFactories.forEach(readerFactory -> check(input, readerFactory, random)));
    }

    @Test
    void mutatedInputParsesTheSameInAnyFragmentation() {
        Random random = new Random(SEED);
        for (int i = 0; i < INPUT_COUNT; i++) {
            byte[] input = randomInput(random);
            Supplier<RecordingReader> readerFactory = readerFactories.get(random.nextInt(readerFactories.size()));
            try {
                check(input, readerFactory, random);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "Input " + i + " of seed " + SEED + ": " + new String(input, StandardCharsets.ISO_8859_1), e);
            }
        }
        LOG.info("{} inputs produced {}", INPUT_COUNT, eventCounts);
        // Fuzzing that always fails at the first byte would find nothing
        assertThat(eventCounts.keySet())
                .contains("Message", "Hello", "Refused", "Acknowledged", "Ping", "Pong", "Welcome");
        assertThat(eventCounts.keySet()).contains("MALFORMED", "TOO_LARGE", "TOO_MANY", "DESTINATION", "VERSION");
    }

    @Test
    void hubMemoryIsBoundedAndFreedOnClose() throws Exception {
        Random random = new Random(SEED);
        try (SocketLoop loop = new SocketLoop()) {
            RefusalListener ignored = (cause, reason, remote) -> {};
            InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            Hub hub =
                    new Hub(address, () -> null, TestEndpoint::silent, ignored, new PendingConnections(ignored), loop);
            for (int round = 0; round < INPUT_COUNT / 2_000; round++) {
                List<RawSocketClient> clients = new ArrayList<>();
                for (int i = 1; i < Limits.MAX_PENDING_CONNECTIONS; i++) {
                    clients.add(new RawSocketClient(hub.port, randomConnectionInput(random)));
                }
                // The hub accepts connections in order, so it has read all earlier connections when it responds to this
                // request
                RawSocketClient.exchange(hub.port, "GET / HTTP/1.1\r\n\r\n");
                assertThat(callOnLoop(loop, () -> measureConnections(hub, loop)))
                        .as("round %d of seed %d", round, SEED)
                        .allMatch(bytes -> bytes < MemoryBoundTests.MAX_BYTES_PER_CONNECTION);
                for (RawSocketClient client : clients) {
                    client.close();
                }
                Supplier<List<Connection>> retained =
                        () -> ReachableObjects.from(hub).ofType(Connection.class);
                Awaitility.await("no connection is retained in round " + round + " of seed " + SEED)
                        .pollInterval(Duration.ofMillis(1))
                        .until(() -> callOnLoop(loop, retained).isEmpty());
            }
            hub.close();
        }
    }

    private static List<Long> measureConnections(Hub hub, SocketLoop loop) {
        ReachableObjects reachable = ReachableObjects.from(hub);
        assertThat(reachable.ofType(ByteBuffer.class))
                .filteredOn(ByteBuffer::isDirect)
                .as("the loop's buffer")
                .hasSize(1);
        return reachable.ofType(Connection.class).stream()
                .map(connection -> ReachableObjects.from(connection, hub, loop).bytes())
                .toList();
    }

    /** Runs a query on the loop, after all pending tasks. */
    private static <T> T callOnLoop(SocketLoop loop, Supplier<T> query) {
        return CompletableFuture.supplyAsync(query, loop).join();
    }

    /** Returns an upgrade request followed by messages, each of which may be corrupted. */
    private String randomConnectionInput(Random random) {
        String headers = IntStream.range(0, random.nextInt(1_200))
                .mapToObj(i -> Integer.toString(i, 36) + ":1\r\n")
                .collect(Collectors.joining());
        String request = RawSocketClient.UPGRADE.replace("Host", headers + "Host");
        String connect = random.nextBoolean() ? "CONNECT\naccept-version:1.2\nheart-beat:0,60000\n\n\0" : "";
        String message =
                RawSocketClient.message(connect + new String(randomInput(random), StandardCharsets.ISO_8859_1));
        return maybeMutate(request, random) + maybeMutate(message, random);
    }

    private String maybeMutate(String bytes, Random random) {
        return random.nextInt(3) > 0
                ? bytes
                : new String(mutate(bytes.getBytes(StandardCharsets.ISO_8859_1), random), StandardCharsets.ISO_8859_1);
    }

    private void check(byte[] input, Supplier<RecordingReader> readerFactory, Random random) {
        RecordingReader wholeInputReader = readerFactory.get();
        wholeInputReader.read(input, 0, input.length);
        RecordingReader chunkedReader = readerFactory.get();
        int maxPieceSize = 1 + random.nextInt(40);
        for (int offset = 0; offset < input.length; ) {
            int end = Math.min(input.length, offset + 1 + random.nextInt(maxPieceSize));
            chunkedReader.read(input, offset, end);
            offset = end;
        }
        chunkedReader.checkRetainedMemory();
        assertThat(chunkedReader.events).isEqualTo(wholeInputReader.events);
        wholeInputReader.events.forEach(this::count);
        wholeInputReader.events.forEach(this::assertRoundTrip);
    }

    private void count(Object event) {
        eventCounts.merge(
                event instanceof String text
                        ? text.substring(0, (text + " ").indexOf(' '))
                        : event.getClass().getSimpleName(),
                1,
                Integer::sum);
    }

    /** Verifies that a parsed frame can be encoded, and is then parsed as the same frame. */
    private void assertRoundTrip(Object event) {
        if (event instanceof Frame.Message || event instanceof Frame.Ping || event instanceof Frame.Pong) {
            RecordingReader reread = newAcceptedHubReader();
            reread.events.clear();
            for (MessagePacker.PackedMessage message :
                    new MessagePacker(new DialerConversation("x")).pack(List.of((Frame) event), false)) {
                reread.read(RecordingListener.bytes(message), 0, message.bytes().limit());
            }
            assertThat(reread.events).containsExactly(event);
        } else if (event instanceof Frame.Hello hello) {
            StompFrame connect = FrameMapper.withGreeting(StompFrame.of(StompCommand.CONNECT), hello.greeting());
            assertThat(readGreeting(connect)).isEqualTo(hello.greeting());
        }
    }

    private static Greeting readGreeting(StompFrame frame) {
        try {
            return FrameMapper.readGreeting(frame);
        } catch (BadInputException e) {
            throw new AssertionError(e);
        }
    }

    private byte[] randomInput(Random random) {
        ByteArrayOutputStream parts = new ByteArrayOutputStream();
        int count = 1 + random.nextInt(4);
        for (int i = 0; i < count; i++) {
            byte[] part = corpus.get(random.nextInt(corpus.size()));
            int mutations = random.nextInt(4);
            for (int m = 0; m < mutations; m++) {
                part = mutate(part, random);
            }
            parts.writeBytes(part);
        }
        return parts.toByteArray();
    }

    private byte[] mutate(byte[] part, Random random) {
        if (part.length == 0) {
            return new byte[] {(byte) random.nextInt(256)};
        }
        int offset = random.nextInt(part.length);
        switch (random.nextInt(7)) {
            case 0 -> {
                byte[] changed = part.clone();
                changed[offset] = (byte) random.nextInt(256);
                return changed;
            }
            case 1 -> {
                byte[] changed = part.clone();
                changed[offset] = (byte) "\n\r\0:\\/1-".charAt(random.nextInt(8));
                return changed;
            }
            case 2 -> {
                return splice(part, offset, new byte[0], Math.min(part.length, offset + 1 + random.nextInt(6)));
            }
            case 3 -> {
                return Arrays.copyOf(part, offset);
            }
            case 4 -> {
                byte[] other = corpus.get(random.nextInt(corpus.size()));
                int from = random.nextInt(other.length);
                byte[] piece = Arrays.copyOfRange(other, from, Math.min(other.length, from + random.nextInt(60)));
                return splice(part, offset, piece, offset);
            }
            case 5 -> {
                byte[] header = ("h" + random.nextInt(9) + ":" + "v".repeat(random.nextInt(400)) + "\n")
                        .getBytes(StandardCharsets.UTF_8);
                int lineStart = indexOf(part, (byte) '\n') + 1;
                return splice(part, lineStart, header, lineStart);
            }
            default -> {
                byte[] body = new byte[random.nextInt(random.nextInt(50) == 0 ? 70_000 : 200)];
                random.nextBytes(body);
                ByteArrayOutputStream frame = new ByteArrayOutputStream();
                frame.writeBytes(("SEND\ndestination:/coordination/tell\ncontent-length:" + body.length + "\n\n")
                        .getBytes(StandardCharsets.UTF_8));
                frame.writeBytes(body);
                frame.write(0);
                return frame.toByteArray();
            }
        }
    }

    private static byte[] splice(byte[] part, int headEnd, byte[] piece, int tailStart) {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        joined.write(part, 0, headEnd);
        joined.writeBytes(piece);
        joined.write(part, tailStart, part.length - tailStart);
        return joined.toByteArray();
    }

    private static int indexOf(byte[] bytes, byte target) {
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == target) {
                return i;
            }
        }
        return bytes.length - 1;
    }
}
