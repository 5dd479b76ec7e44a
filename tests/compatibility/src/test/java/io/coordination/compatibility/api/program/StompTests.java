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

    private final SystemTimeSource timeSource = new SystemTimeSource();
    private final List<String> rejectedConnections = new CopyOnWriteArrayList<>();

    private PeerChannel startChannel(
            String node, Map<String, URI> members, StompTransport transport, SystemScheduler scheduler) {
        PeerChannel channel = new PeerChannelBuilder(new ProcessId(node, 1), transport, timeSource, scheduler)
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
        StompTransport.Refusals refusals = (cause, reason, remote) -> rejectedConnections.add(cause + " " + reason);
        Map<String, URI> members = Map.of("two", URI.create("ws://localhost:" + port));
        try (SystemScheduler scheduler = new SystemScheduler(timeSource);
                StompTransport listening = new StompTransport(settings, refusals);
                StompTransport dialing = new StompTransport(StompTransport.Settings.ofPort(0), refusals);
                PeerChannel secondChannel = startChannel("two", members, listening, scheduler);
                PeerChannel firstChannel = startChannel("one", members, dialing, scheduler)) {
            assertThat(listening.port()).isEqualTo(port);
            await().until(() -> firstChannel.members().stream().anyMatch(member -> member.state() == MemberState.UP));
            assertThat(secondChannel.counts().opened()).isPositive();
        }
        assertThat(rejectedConnections).isEmpty();
    }
}
