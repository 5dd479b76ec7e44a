package io.coordination.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many discovered instances in virtual time. {@code -Dfleet.size=128} runs as many as the manual allows. */
@Tag("integration")
class FleetTests {

    /** Enough for the dialing to be paced. */
    private static final int SIZE = Integer.getInteger("fleet.size", LinkLimits.MAX_UNPACED_INSTANCES + 4);

    private static final Secret SECRET = Secret.of("a secret for tests only");
    private static final Duration STEP = Duration.ofMillis(50);

    private final Map<String, PeerChannel> running = new LinkedHashMap<>();
    private final List<String> falseSuspicions = new ArrayList<>();
    private SimulatedChannels network = new SimulatedChannels();
    private int startedCount;

    @Test
    void instancesLinkAndARollingUpdateCausesNoFalseSuspicion() {
        startTogether();
        assertThat(awaitLinks()).isLessThan(Duration.ofSeconds(10));

        for (String node : List.copyOf(running.keySet())) {
            Objects.requireNonNull(running.remove(node)).close();
            start();
            announce();
            awaitLinks();
        }
        network.time.advance(LinkLimits.GONE_TIMEOUT);

        assertThat(falseSuspicions).isEmpty();
    }

    @Test
    void slowHandshakeDelaysTheNextAttempt() {
        network = new SimulatedChannels(Duration.ofMillis(100), 100_000_000);
        startTogether();

        // Without pauses, the instances would be linked by now
        network.time.advance(Duration.ofMillis(400L * SIZE));

        assertThat(isLinked()).isFalse();
        awaitLinks();
        assertThat(falseSuspicions).isEmpty();
    }

    private void startTogether() {
        IntStream.range(0, SIZE).forEach(number -> start());
        announce();
    }

    private void start() {
        String node = "node-" + (1_000 + startedCount++);
        PeerChannel channel = new PeerChannelBuilder(
                        new ProcessId(node, 1), network.transport(node), network.time(), network.scheduler())
                .discovering(() -> {})
                .build();
        Channel.Subscription unused = channel.watch(change -> {
            if (change.unlinked() != null
                    && running.containsKey(node)
                    && running.containsKey(change.now().node())) {
                falseSuspicions.add(node + " suspects " + change.now().node());
            }
        });
        running.put(node, channel);
        channel.start();
    }

    private void announce() {
        List<Contact> contacts = running.keySet().stream()
                .map(node -> TlsContacts.of(node, network.address(node)))
                .toList();
        running.forEach((node, channel) -> channel.discovered(contacts.stream()
                .filter(contact -> !contact.process().nodeId().equals(node))
                .toList()));
    }

    private Duration awaitLinks() {
        Duration waited = Duration.ZERO;
        while (!isLinked()) {
            assertThat(waited).isLessThan(Duration.ofSeconds(4L * SIZE));
            network.time.advance(STEP);
            waited = waited.plus(STEP);
        }
        return waited;
    }

    private boolean isLinked() {
        return running.values().stream()
                .allMatch(channel -> channel.members().stream()
                                .filter(member -> member.linked() != null)
                                .count()
                        == running.size() - 1);
    }
}
