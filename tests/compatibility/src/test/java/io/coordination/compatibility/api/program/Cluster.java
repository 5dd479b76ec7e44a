package io.coordination.compatibility.api.program;

import io.coordination.ProcessId;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.channel.Secret;
import io.coordination.test.InMemoryNetwork;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executor;

/** Two instances of an application in this JVM, running in virtual time. */
final class Cluster {

    static final ProcessId ONE = new ProcessId("one", 1);
    static final ProcessId TWO = new ProcessId("two", 1);

    final VirtualTime time = new VirtualTime();
    final InMemoryNetwork network = new InMemoryNetwork(time, time, Duration.ofMillis(1), 1_000_000_000);
    final Executor workers = task -> time.at(time.now().nanos(), task);

    PeerChannel channel(ProcessId self) {
        return new PeerChannelBuilder(self, network.transport(self.nodeId()), time, time)
                .members(Map.of(
                        ONE.nodeId(), InMemoryNetwork.address(ONE.nodeId()),
                        TWO.nodeId(), InMemoryNetwork.address(TWO.nodeId())))
                .cluster("tickets")
                .group("tickets")
                .secret(Secret.of("x".repeat(Secret.SHORTEST)))
                .maxClockDifference(Duration.ofSeconds(1))
                .build();
    }
}
