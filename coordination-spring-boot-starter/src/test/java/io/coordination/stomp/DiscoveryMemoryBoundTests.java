package io.coordination.stomp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Destination;
import io.coordination.channel.Frame;
import io.coordination.channel.FrameCodec;
import io.coordination.channel.Greeting;
import io.coordination.discovery.Discovery;
import io.coordination.discovery.Mailbox;
import io.coordination.discovery.Registry;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/**
 * Like {@link MemoryBoundTests}, for an instance that finds other instances through the store. The client knows the
 * contents of the store, and starts handshakes under the name of a registered instance.
 */
@Tag("system")
class DiscoveryMemoryBoundTests {
    private static final int HANDSHAKE_BYTES = 128 << 10;
    private static final int STORE_BYTES = 10 << 20;
    private static final int PACKET_BYTES = 5_700;
    private static final ProcessId OTHER = new ProcessId("other", 1);
    private static final Map<String, String> GREETING = Map.of(
            "cluster",
            "shop",
            "node",
            "other",
            "incarnation",
            "1",
            "versions",
            "1",
            "clock",
            "0",
            "nonce",
            "n",
            "to",
            "hub/1",
            "rank",
            "0");

    @Test
    void portAndStoreStayWithinMemoryBounds() throws Exception {
        String largestAllowed =
                TlsMemoryBoundTests.clientHello(TlsMemoryBoundTests.CERTIFICATE_AUTHORITIES_EXTENSION, "00023000", 730);
        String tooLarge = TlsMemoryBoundTests.clientHello(
                TlsMemoryBoundTests.CERTIFICATE_AUTHORITIES_EXTENSION, "00023000", 1_900);

        try (SmallHeapHub instance = new SmallHeapHub(32, DiscoveredHub.class)) {
            assertThat(RawSocketClient.exchange(instance.port, buildDirectHandshake(largestAllowed)))
                    .contains("/coordination/tls")
                    .doesNotContain("ERROR");
            assertThat(RawSocketClient.exchange(instance.port, buildDirectHandshake(tooLarge)))
                    .contains("more than 3500 bytes");
            long idleBytes = instance.measureRetainedBytes();
            long limit = idleBytes
                    + Limits.MAX_PENDING_CONNECTIONS * (MemoryBoundTests.MAX_BYTES_PER_CONNECTION + HANDSHAKE_BYTES);

            MemoryBoundTests.assertWithinBound(
                    instance, limit, "the largest hello", i -> buildDirectHandshake(largestAllowed));
            assertThat(sendPacketsAndMeasureHeap(instance, largestAllowed)).isLessThan(idleBytes + STORE_BYTES);
        }
    }

    private static String buildDirectHandshake(String hello) {
        StringBuilder frames = new StringBuilder("CONNECT\naccept-version:1.2\n");
        GREETING.forEach((name, value) -> frames.append("coordination-" + name + ":" + value + "\n"));
        frames.append("\n\0SUBSCRIBE\nid:0\nack:client\ndestination:/coordination/*\n\n\0");
        frames.append("SEND\ndestination:/coordination/tls\ncontent-length:" + hello.length() + "\n\n" + hello + "\0");
        return RawSocketClient.UPGRADE + RawSocketClient.message(frames.toString());
    }

    /**
     * Opens many connections through the store, and returns the maximum retained heap. Each connection starts a
     * handshake, followed by a message that never ends. Together they send more data than the heap can hold.
     */
    private static long sendPacketsAndMeasureHeap(SmallHeapHub instance, String hello) throws IOException {
        byte[] firstPacket = FrameCodec.write(List.of(
                new Frame.Hello(Greeting.of(GREETING)),
                new Frame.Message(0, new Destination("tls"), Body.of(hello.getBytes(ISO_8859_1)))));
        SplittableRandom random = new SplittableRandom(1);
        long maxRetainedBytes = 0;
        for (int round = 0; round < 4; round++) {
            List<String> prefixes = IntStream.range(50 * round, 50 * (round + 1))
                    .mapToObj("%1$032x %1$032x1 "::formatted)
                    .toList();
            // All at once, because a connection that has not authenticated is soon closed
            for (String prefix : prefixes) {
                instance.send(prefix + "0 last " + Base64.getEncoder().encodeToString(firstPacket));
            }
            for (String prefix : prefixes) {
                for (int number = 1, end = random.nextInt(10, 100); number < end; number++) {
                    instance.send(
                            prefix + number + " more " + Base64.getEncoder().encodeToString(new byte[PACKET_BYTES]));
                }
            }
            maxRetainedBytes = Math.max(maxRetainedBytes, instance.measureRetainedBytes());
        }
        LoggerFactory.getLogger(DiscoveryMemoryBoundTests.class)
                .info("{} KiB are retained after packets", maxRetainedBytes >> 10);
        assertThat(instance.log).anyMatch(line -> line.contains("too many links through the store"));
        return maxRetainedBytes;
    }

    /** An instance whose mailbox is its standard input. */
    static final class DiscoveredHub implements Registry, Mailbox {
        private Consumer<String> receiver;

        public static void main(String[] args) throws IOException {
            DiscoveredHub store = new DiscoveredHub();
            SystemTimeSource time = new SystemTimeSource();
            StompTransport transport = new StompTransport(
                    new StompTransport.Settings(0, InetAddress.getLoopbackAddress(), null),
                    (cause, reason, remote) -> {});
            Discovery discovery = new Discovery(
                    new ProcessId("hub", 1),
                    "shop",
                    store,
                    store,
                    new DirectLinks(transport, null),
                    time,
                    new SystemScheduler(time),
                    Runnable::run);
            discovery.channel().start();
            discovery.register().join();
            SmallHeapHub.serve(transport.port(), store.receiver);
        }

        @Override
        public List<Entry> list() {
            String mailbox = "e".repeat(32);
            return List.of(new Entry(OTHER, "1 - " + mailbox + " store:" + mailbox + "#tls=" + "k".repeat(43), 0, 1));
        }

        @Override
        public void put(String id, ProcessId process, String details, Duration lifetime) {}

        @Override
        public void remove(String id) {}

        @Override
        public String address() {
            return "f".repeat(32);
        }

        @Override
        public void open(Consumer<String> value) {
            receiver = value;
        }

        @Override
        public void send(List<Packet> packets) {}
    }
}
