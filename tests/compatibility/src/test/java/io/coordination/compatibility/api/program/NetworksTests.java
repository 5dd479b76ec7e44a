package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.PeerChannel;
import io.coordination.test.network.Ports;
import io.coordination.test.network.Wire;
import io.coordination.test.network.Wires;
import io.coordination.test.simulation.PeerSimulation;
import io.coordination.test.simulation.SimulationViolation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the test networks that support fault injection. A {@code Wire} is a TCP proxy that can be cut or silenced. */
class NetworksTests {

    @Test
    void wireCanBeCutAndHealed() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Wire wire = new Wire(0, server.getLocalPort())) {
            wire.cut();
            try (Socket rejectedClient = new Socket(InetAddress.getLoopbackAddress(), wire.port())) {
                rejectedClient.setSoTimeout(20_000);
                assertThat(rejectedClient.getInputStream().read())
                        .as("the end of the stream")
                        .isEqualTo(-1);
            }
            wire.silence(true, false);
            wire.heal();
            try (Socket client = new Socket(InetAddress.getLoopbackAddress(), wire.port());
                    Socket accepted = server.accept()) {
                client.getOutputStream().write(7);
                assertThat(accepted.getInputStream().read()).isEqualTo(7);
            }
        }
        Ports freePorts = new Ports(1);
        try (Wires wires = new Wires(Map.of("one", freePorts.next(), "two", freePorts.next()), freePorts)) {
            assertThat(wires.port("one", "two")).isNotEqualTo(wires.port("two", "one"));
            wires.cut("one", "two");
            wires.silence("one", "two");
            wires.silence("one");
            wires.heal();
        }
    }

    @Test
    void linkReopensAfterNetworkOutage() {
        Cluster cluster = new Cluster();
        PeerChannel firstChannel = cluster.channel(Cluster.ONE);
        PeerChannel secondChannel = cluster.channel(Cluster.TWO);
        firstChannel.start();
        secondChannel.start();
        cluster.time.advance(Duration.ofSeconds(5));
        cluster.network.unplug("two");
        cluster.network.breakPipes("two");
        cluster.network.plugIn("two");
        cluster.time.advance(Duration.ofSeconds(10));
        assertThat(firstChannel.counts().opened()).isEqualTo(2);
    }

    @Test
    void simulationIsDeterminedBySeed() {
        PeerSimulation simulation = new PeerSimulation(1, true);
        try {
            simulation.run();
        } catch (SimulationViolation violation) {
            throw new AssertionError(simulation.trace(), violation);
        }
        PeerSimulation repeated = new PeerSimulation(1, false);
        repeated.run();
        assertThat(simulation.counts()).containsKey("messages").isEqualTo(repeated.counts());
    }
}
