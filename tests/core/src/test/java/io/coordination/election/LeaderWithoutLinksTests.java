package io.coordination.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.channel.SimulatedLinks;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a leader that keeps its lease in the store while it has no link. */
class LeaderWithoutLinksTests {

    private static final String GROUP = "expiry";

    private final VirtualTime time = new VirtualTime();
    private final SimulatedLinks links = SimulatedLinks.withoutFaults(time);
    private final LeaseStore store = new HolderReportingStore(new LocalLeaseStore(time));

    private InstanceCoordinator start(String node) {
        ProcessId self = new ProcessId(node, 1);
        SimulatedLinks.Endpoint endpoint = links.join(self, false);
        InstanceCoordinator coordinator = new CoordinatorBuilder(
                        self,
                        new LockManagerBuilder()
                                .process(self)
                                .store(store)
                                .timeSource(time)
                                .scheduler(time)
                                .executor(Runnable::run)
                                .build())
                .group(GROUP, GroupSettings.defaults())
                .channel(endpoint)
                .timeSource(time)
                .scheduler(time)
                .callbacks(Runnable::run)
                .build();
        links.connect(endpoint);
        coordinator.start();
        time.advance(Duration.ofSeconds(5));
        return coordinator;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void othersKeepReportingItUntilItStops(boolean usesDiscovery) {
        links.usesDiscovery = usesDiscovery;
        InstanceCoordinator first = start("a");
        List<InstanceCoordinator> others = Stream.of("b", "c").map(this::start).toList();
        Leader leader = new Leader(
                new ProcessId("a", 1), first.leadership(GROUP).orElseThrow().term());

        links.cut("a", "b");
        links.cut("a", "c");
        time.advance(GroupSettings.defaults().lease().plusSeconds(15));
        for (int i = 0; i < 600; i++) {
            assertThat(others).extracting(other -> other.status(GROUP).leader()).containsOnly(leader);
            time.advance(Duration.ofMillis(100));
        }

        assertThat(first.pause()).isCompleted();
        time.advance(Duration.ofSeconds(5));
        assertThat(others).filteredOn(other -> other.isLeader(GROUP)).hasSize(1);
        assertThat(others)
                .extracting(other -> other.status(GROUP).leader())
                .doesNotContainNull()
                .doesNotContain(leader);
    }
}
