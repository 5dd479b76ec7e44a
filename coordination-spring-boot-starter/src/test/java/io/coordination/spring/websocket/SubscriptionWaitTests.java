package io.coordination.spring.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.channel.Contact;
import io.coordination.channel.Destination;
import io.coordination.channel.Encryption;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.channel.Secret;
import io.coordination.test.InMemoryNetwork;
import io.coordination.test.VirtualTime;
import io.coordination.tls.ProcessKey;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/**
 * Tests the wait for other instances' subscriptions. The timeout is zero, so a wait either has nothing to wait for or
 * logs a warning.
 */
@ExtendWith(OutputCaptureExtension.class)
class SubscriptionWaitTests {
    private static final Secret SECRET = Secret.of("a secret for tests only");
    private static final ProcessId REMOTE_PROCESS = new ProcessId("b", 1);
    private static final String WARNING = "has not received the subscriptions of ";

    private final VirtualTime time = new VirtualTime();
    private final InMemoryNetwork network = new InMemoryNetwork(time, time, Duration.ofMillis(1), 1_000_000_000);
    private final Set<ProcessId> synchronizedProcesses = new HashSet<>();

    private PeerChannelBuilder builder(String node) {
        return new PeerChannelBuilder(new ProcessId(node, 1), network.transport(node), time, time);
    }

    private PeerChannel discoveringChannel() {
        PeerChannel channel = builder("a").discovering(() -> {}).build();
        channel.start();
        return channel;
    }

    private PeerChannel listedChannel(String node, String... receivers) {
        PeerChannel channel = builder(node)
                .members(Stream.of("a", "b", "c").collect(Collectors.toMap(member -> member, InMemoryNetwork::address)))
                .secret(SECRET)
                .build();
        Stream.of(receivers).forEach(name -> channel.receive(new Destination(name), (from, body) -> {}));
        channel.start();
        return channel;
    }

    private SubscriptionBarrier awaitSubscriptions(PeerChannel channel) {
        SubscriptionBarrier barrier = new SubscriptionBarrier(channel, synchronizedProcesses::contains, Duration.ZERO);
        barrier.begin();
        barrier.await();
        return barrier;
    }

    @Test
    void soleDiscoveringInstanceDoesNotWait(CapturedOutput output) {
        PeerChannel channel = discoveringChannel();
        channel.discovered(List.of());
        awaitSubscriptions(channel);
        assertThat(output).doesNotContain(WARNING);
    }

    @Test
    void discoveringInstanceWaitsForRegistry(CapturedOutput output) {
        awaitSubscriptions(discoveringChannel());
        assertThat(output).contains(WARNING + "the other instances");
    }

    @Test
    void killedInstanceIsReportedOnceOnTimeout(CapturedOutput output) throws GeneralSecurityException {
        PeerChannel channel = discoveringChannel();
        channel.discovered(List.of(new Contact(
                REMOTE_PROCESS,
                List.of(InMemoryNetwork.address("b")),
                SECRET,
                new Encryption.Tls(new ProcessKey().forPeer("unknown", null)))));
        awaitSubscriptions(channel).await();
        assertThat(output).containsOnlyOnce(WARNING + "[b]");
    }

    @Test
    void unreachableListedMemberIsAwaitedUntilDialFails(CapturedOutput output) {
        PeerChannel channel = listedChannel("a");
        awaitSubscriptions(channel);
        time.advance(Duration.ofSeconds(1));
        awaitSubscriptions(channel);
        assertThat(output).containsOnlyOnce(WARNING + "[b, c]");
    }

    @Test
    void instanceWithSpanningBrokerIsAwaited(CapturedOutput output) {
        PeerChannel channel = listedChannel("a");
        listedChannel("b", Subscriptions.DESTINATION.name());
        time.advance(Duration.ofSeconds(1));
        awaitSubscriptions(channel);
        synchronizedProcesses.add(REMOTE_PROCESS);
        awaitSubscriptions(channel);
        assertThat(output).containsOnlyOnce(WARNING);
    }

    @Test
    void instanceWithoutSpanningBrokerIsNotAwaited(CapturedOutput output) {
        PeerChannel channel = listedChannel("a");
        listedChannel("b", "messages");
        time.advance(Duration.ofSeconds(1));
        awaitSubscriptions(channel);
        assertThat(output).doesNotContain(WARNING);
    }
}
