package io.coordination.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.time.Moment;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Control messages have priority regardless of how much data is in flight, and both queues are bounded. */
class LanesTests {

    private static final Destination DESTINATION = new Destination("talk");
    private static final Body LARGE_BODY = Body.of(new byte[Body.LONGEST]);
    private static final Body SMALL_BODY = Body.of(new byte[100]);

    private final SimulatedChannels network = new SimulatedChannels();

    @Test
    void controlMessageWaitsForAtMostOneDataWindow() {
        PeerChannel a = createChannel("a");
        PeerChannel b = createChannel("b");
        List<Long> arrivals = new ArrayList<>();
        int[] dataMessageCount = {0};
        b.receive(DESTINATION, (from, body) -> {
            if (body.length() == SMALL_BODY.length()) {
                arrivals.add(network.time.now().nanos());
            } else {
                dataMessageCount[0]++;
            }
        });
        startAndAwaitLink(a, b);
        int totalBytes = 0;
        while (a.send("b", Lane.DATA, DESTINATION, LARGE_BODY)) {
            totalBytes += Body.LONGEST;
        }
        assertThat(totalBytes).isGreaterThan(3_000_000);

        // One window and one batch at 100 MB/s, plus the network delay.
        long maxLatencyNanos = (2L * Body.LONGEST + 3 * 32_768) * 10 + 2 * SimulatedChannels.DELAY.toNanos();
        for (int i = 0; i < 20; i++) {
            int before = arrivals.size();
            Moment sent = network.time.now();
            assertThat(a.send("b", Lane.CONTROL, DESTINATION, SMALL_BODY)).isTrue();
            network.await("control", () -> arrivals.size() > before);
            assertThat(arrivals.get(before) - sent.nanos()).isLessThan(maxLatencyNanos);
        }
        assertThat(a.waiting(Lane.DATA)).as("data is still queued").isPositive();
        int totalMessages = totalBytes / Body.LONGEST;
        network.await("all data", () -> dataMessageCount[0] == totalMessages);
        assertThat(a.waiting(Lane.DATA)).isZero();
    }

    @Test
    void lanesAreBoundedWhileRemoteEndDoesNotRead() {
        PeerChannel a = createChannel("a");
        PeerChannel b = createChannel("b");
        b.receive(DESTINATION, (from, body) -> {});
        startAndAwaitLink(a, b);
        network.network.unplug("b");

        for (Lane lane : Lane.values()) {
            int accepted = 0;
            while (a.send("b", lane, DESTINATION, LARGE_BODY)) {
                accepted++;
                assertThat(accepted).as("messages accepted").isLessThan(1_000);
            }
            assertThat(a.counts().dropped(lane)).isEqualTo(1);
        }

        network.await("the link times out", () -> a.members().get(0).state() == MemberState.GONE);
        assertThat(a.waiting(Lane.CONTROL) + a.waiting(Lane.DATA)).isZero();
    }

    private void startAndAwaitLink(PeerChannel a, PeerChannel b) {
        a.start();
        b.start();
        network.await(
                "a link",
                () -> a.members().get(0).state() == MemberState.UP
                        && b.members().get(0).state() == MemberState.UP);
    }

    private PeerChannel createChannel(String node) {
        return new PeerChannelBuilder(
                        new ProcessId(node, 1), network.transport(node), network.time(), network.scheduler())
                .members(Map.of("a", URI.create("memory://a"), "b", URI.create("memory://b")))
                .secret(Secret.of("a secret for tests only"))
                .maxClockDifference(Duration.ofSeconds(1))
                .build();
    }
}
