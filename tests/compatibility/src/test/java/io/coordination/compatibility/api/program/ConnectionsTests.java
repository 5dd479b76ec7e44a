package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.channel.PeerChannel;
import io.coordination.connection.ConnectionState;
import io.coordination.connection.ConnectionStateSynchronizer;
import io.coordination.connection.ConnectionStatus;
import io.coordination.connection.ConnectionsBuilder;
import io.coordination.spring.message.PlainPayloadCodec;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateManagers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Uses the connection state API: each instance sees the state of the other instances' connections to an example bank
 * service.
 */
class ConnectionsTests {

    private final Cluster cluster = new Cluster();
    private final StateManagers managers = StateManagers.builder()
            .timeSource(cluster.time)
            .scheduler(cluster.time)
            .workers(cluster.workers)
            .build();

    private ConnectionStateSynchronizer start(ProcessId self) {
        PeerChannel channel = cluster.channel(self);
        CrossInstanceSynchronizer messages = new SynchronizerBuilder(self, new PlainPayloadCodec())
                .channel(channel)
                .workers(cluster.workers)
                .timeSource(cluster.time)
                .scheduler(cluster.time)
                .build();
        ConnectionStateSynchronizer connections = new ConnectionsBuilder(self, messages, managers)
                .channel(channel)
                .timeSource(cluster.time)
                .scheduler(cluster.time)
                .workers(cluster.workers)
                .build();
        connections.start();
        messages.start();
        channel.start();
        return connections;
    }

    @Test
    void allInstancesSeeAllConnections() throws InterruptedException {
        List<String> updates = new ArrayList<>();
        ConnectionStateSynchronizer first = start(Cluster.ONE);
        ConnectionStateSynchronizer second = start(Cluster.TWO);
        cluster.time.advance(Duration.ofSeconds(10));
        ConnectionStateSynchronizer.Subscription subscription = second.watch(status -> updates.add(describe(status)));

        AtomicStateManager<ConnectionState, Void> bank = first.register("bank");
        first.register("printer", ConnectionState.definition("printer")).transitionTo(ConnectionState.CONNECTING);
        bank.transitionTo(ConnectionState.CONNECTING);
        bank.transitionTo(ConnectionState.CONNECTED);
        cluster.time.advance(Duration.ofSeconds(1));
        subscription.close();

        assertThat(updates).contains("one bank connected");
        assertThat(second.connections())
                .extracting(ConnectionStatus::name)
                .contains("bank", "printer", ConnectionStateSynchronizer.INSTANCES);
        assertThat(second.connections())
                .allSatisfy(status -> assertThat(status)
                        .isEqualTo(new ConnectionStatus(
                                status.owner(),
                                status.name(),
                                status.state(),
                                status.version(),
                                status.age(),
                                status.isSuspected())));
        first.close();
        second.close();
        managers.close();
    }

    private static String describe(ConnectionStatus status) {
        String state = switch (status.state()) {
            case CONNECTED -> "connected";
            case CONNECTING, RECONNECTING -> "connecting";
            case DISCONNECTED, FAILED, CLOSED -> "down";
            default -> "unknown";
        };
        return status.owner().nodeId() + " " + status.name() + " " + state;
    }
}
