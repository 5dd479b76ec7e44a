package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.ProcessId;
import io.coordination.channel.MemberState;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.channel.Secret;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.stomp.StompTransport;
import io.coordination.test.network.Ports;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Tests instances that are linked over WebSocket, without Spring. */
class StompTests {

    private static final Secret SECRET = Secret.of("a secret for tests only");

    private final SystemTimeSource clocks = new SystemTimeSource();
    private final List<String> refused = new CopyOnWriteArrayList<>();

    private PeerChannel start(String node, Map<String, URI> members, StompTransport transport, SystemScheduler timer) {
        PeerChannel channel = new PeerChannelBuilder(new ProcessId(node, 1), transport, clocks, timer)
                .members(members)
                .secret(SECRET)
                .build();
        channel.start();
        return channel;
    }

    @Test
    void twoInstancesAreLinked() {
        int port = new Ports(ProcessHandle.current().pid() + 1).next();
        StompTransport.Settings settings = new StompTransport.Settings(port, InetAddress.getLoopbackAddress(), null);
        assertThat(settings)
                .isEqualTo(new StompTransport.Settings(settings.port(), settings.address(), settings.tls()));
        StompTransport.Refusals refusals = (cause, reason, remote) -> refused.add(cause + " " + reason);
        Map<String, URI> members = Map.of("two", URI.create("ws://localhost:" + port));
        try (SystemScheduler timer = new SystemScheduler(clocks);
                StompTransport listening = new StompTransport(settings, refusals);
                StompTransport dialing = new StompTransport(StompTransport.Settings.ofPort(0), refusals);
                PeerChannel two = start("two", members, listening, timer);
                PeerChannel one = start("one", members, dialing, timer)) {
            assertThat(listening.port()).isEqualTo(port);
            await().until(() -> one.members().stream().anyMatch(member -> member.state() == MemberState.UP));
            assertThat(two.counts().opened()).isPositive();
        }
        assertThat(refused).isEmpty();
    }
}
