package io.coordination.spring.job;

import io.coordination.ProcessId;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.channel.Secret;
import io.coordination.job.JobStore;
import io.coordination.peer.PeerGroup;
import io.coordination.peerjob.PeerJobStore;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.test.InMemoryNetwork;
import io.coordination.test.JobStoreContract;
import io.coordination.time.Moment;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

@Tag("integration")
class PeerJobStoreContractTests extends JobStoreContract {

    private static final List<String> VOTERS = List.of("a", "b", "c");

    private final TimeSource time = new SystemTimeSource();
    private final Scheduler scheduler = new SystemScheduler(time);

    /** A slowed clock, so that a JVM pause does not cause a call to time out. */
    private final TimeSource slowTime = () -> new Moment(time.nanos() / 4, time.micros());

    private final Scheduler slowScheduler = new SystemScheduler(slowTime);
    private final List<PeerChannel> channels = new ArrayList<>();
    private final List<JobStore> stores = new ArrayList<>();
    private int openedStores;

    PeerJobStoreContractTests() {
        InMemoryNetwork network = new InMemoryNetwork(time, scheduler, Duration.ZERO, 1_000_000_000);
        PeerGroup group = new PeerGroup(VOTERS, Duration.ofSeconds(10), Duration.ofSeconds(10), false);
        for (String voter : VOTERS) {
            ProcessId id = new ProcessId(voter, 1);
            PeerChannel channel = new PeerChannelBuilder(id, network.transport(voter), time, scheduler)
                    .members(VOTERS.stream().collect(Collectors.toMap(node -> node, InMemoryNetwork::address)))
                    .secret(Secret.of("a secret for tests only"))
                    .maxClockDifference(group.maxClockDifference())
                    .build();
            channels.add(channel);
            stores.add(new PeerJobStore(id, group, channel, () -> true, slowTime, slowScheduler));
        }
        // A voter dials the voters with later names, which must already be listening
        List.of(2, 1, 0).forEach(index -> channels.get(index).start());
    }

    @Override
    protected JobStore store() {
        return stores.get(openedStores++ % stores.size());
    }

    @AfterEach
    void close() {
        channels.forEach(PeerChannel::close);
        scheduler.close();
        slowScheduler.close();
    }
}
