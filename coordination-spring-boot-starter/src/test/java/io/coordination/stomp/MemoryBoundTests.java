package io.coordination.stomp;

import static io.coordination.stomp.RawSocketClient.UPGRADE;
import static io.coordination.stomp.RawSocketClient.frame;
import static io.coordination.stomp.RawSocketClient.message;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the memory bound in {@code tests/compatibility/FORMATS.md} against the memory that a process retains for clients that never
 * authenticate.
 */
@Tag("system")
class MemoryBoundTests {

    private static final Logger LOG = LoggerFactory.getLogger(MemoryBoundTests.class);

    /**
     * The memory bound for one connection: the head and body of a frame, a greeting at two bytes per character, the
     * frames waiting to be written, and an allowance for subscriptions, receipts and other small objects.
     */
    static final int MAX_BYTES_PER_CONNECTION = 2 * Limits.MAX_FRAME_BYTES_BEFORE_ACCEPTANCE
            + 2 * Limits.MAX_HEAD_BYTES
            + 2 * Limits.MAX_FRAME_BYTES_BEFORE_ACCEPTANCE
            + 16 * 1024;

    private static final String CONNECT =
            "CONNECT\naccept-version:1.2\nheart-beat:0,60000\ncoordination-cluster:default\n"
                    + "coordination-node:other\ncoordination-incarnation:1\ncoordination-versions:1\ncoordination-clock:0\n"
                    + "coordination-nonce:n\n";

    @Test
    void refusedAndIdleClientsStayWithinTheBound() throws IOException {
        String headers = concatenate(1_000, i -> Integer.toString(i, 36) + ":1\r\n");
        // One character outside Latin-1 doubles the size of a string
        String greeting =
                CONNECT + concatenate(24, i -> "coordination-" + i + ":%C4%80" + "x".repeat(305) + "\n") + "\n\0";
        String subscriptions = concatenate(
                6,
                i -> "SUBSCRIBE\nack:client\nreceipt:" + "r".repeat(128) + "\nid:" + "i".repeat(127) + i
                        + "\ndestination:/coordination/" + "d".repeat(113) + i + "\n\n\0");
        String unfinished = "SEND\na:" + "b".repeat(8_000) + "\ncontent-length:8192\n\n" + "c".repeat(8_000);
        String parameters = concatenate(1_200, i -> ";" + Integer.toString(i, 36) + "=1");

        try (SmallHeapHub hub = new SmallHeapHub(16)) {
            assertThat(RawSocketClient.exchange(hub.port, UPGRADE + message(greeting + subscriptions + unfinished)))
                    .contains("CONNECTED", "RECEIPT")
                    .doesNotContain("ERROR");
            long limit = hub.measureRetainedBytes() + Limits.MAX_PENDING_CONNECTIONS * MAX_BYTES_PER_CONNECTION;

            assertWithinBound(hub, limit, "silence", i -> "");
            assertWithinBound(hub, limit, "unfinished headers", i -> "GET / HTTP/1.1\r\n" + headers);
            assertWithinBound(hub, limit, "refused headers", i -> "GET / HTTP/1.1\r\n" + headers + "\r\n");
            assertWithinBound(
                    hub,
                    limit,
                    "the largest handshake",
                    i -> UPGRADE.replace("Host", headers + "Host") + message(greeting + subscriptions + unfinished));
            assertWithinBound(
                    hub,
                    limit,
                    "content types",
                    i -> UPGRADE + message(CONNECT + "content-type:a/b" + i + parameters + "\n\n\0"));
            assertWithinBound(
                    hub,
                    limit,
                    "wrong proofs",
                    i -> UPGRADE + message(greeting + "SEND\ndestination:/coordination/proof\nreceipt:p\n\n\0"));
            assertWithinBound(hub, limit, "long text", i -> UPGRADE + frame(0x81, "\n".repeat(200_000)));
        }
    }

    /**
     * Sends each input on many connections that close immediately, and then on as many open connections as the hub
     * accepts.
     */
    static void assertWithinBound(SmallHeapHub hub, long limit, String kind, IntFunction<String> input)
            throws IOException {
        for (int i = 0; i < 2 * Limits.MAX_PENDING_CONNECTIONS; i++) {
            RawSocketClient.exchange(hub.port, input.apply(i));
        }
        List<RawSocketClient> openClients = new ArrayList<>();
        for (int i = 1; i < Limits.MAX_PENDING_CONNECTIONS; i++) {
            openClients.add(new RawSocketClient(hub.port, input.apply(i)));
        }
        // The server accepts connections in order, so it has read all earlier ones when it responds to this request
        RawSocketClient.exchange(hub.port, "GET / HTTP/1.1\r\n\r\n");
        long retained = hub.measureRetainedBytes();
        for (RawSocketClient client : openClients) {
            client.close();
        }
        LOG.info("{}: {} KiB below the bound", kind, (limit - retained) / 1024);
        assertThat(retained).as(kind).isLessThan(limit);
        assertThat(hub.log).as(kind).noneMatch(line -> line.contains("ERROR") || line.contains("\tat "));
    }

    private static String concatenate(int count, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining());
    }
}
