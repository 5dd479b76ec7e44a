package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.ProcessId;
import io.coordination.channel.PeerChannel;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.lock.WakeUps;
import io.coordination.peer.DataDirectory;
import io.coordination.peer.DataDirectoryException;
import io.coordination.peer.NoMajorityException;
import io.coordination.peer.PeerGroup;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.peer.PeerLeaseStoreBuilder;
import io.coordination.peer.PeerState;
import io.coordination.peer.TokenCeiling;
import io.coordination.spring.actuate.PeerStatus;
import io.coordination.spring.metrics.PeerMeters;
import io.coordination.time.HybridClock;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests leases that are granted by a majority of the instances, without Spring. */
class PeerLeasesTests {

    private static final Resource SEAT = Resource.of("seat", "A-12");
    private static final PeerGroup GROUP =
            new PeerGroup(List.of("one", "two"), Duration.ofSeconds(10), Duration.ofSeconds(1), false);

    private final Cluster cluster = new Cluster();

    /** Keeps the upper bound of the issued fencing tokens in memory, for the lifetime of the process. */
    private static final class InMemoryCeiling implements TokenCeiling {

        private long ceiling;

        @Override
        public long stored() {
            return ceiling;
        }

        @Override
        public CompletionStage<?> raise(long next) {
            ceiling = next;
            return CompletableFuture.completedFuture(null);
        }
    }

    private PeerLeaseStore startStore(ProcessId self, PeerChannel channel) {
        PeerLeaseStoreBuilder.requireFresh(GROUP, true);
        PeerLeaseStoreBuilder.requireOneStep(GROUP, GROUP.voters());
        PeerLeaseStore store = PeerLeaseStoreBuilder.over(channel, self, GROUP, cluster.time, cluster.time)
                .clock(new HybridClock())
                .tokenCeiling(new InMemoryCeiling())
                .previousVoters(GROUP.voters())
                .fresh(true)
                .build();
        store.start();
        channel.start();
        return store;
    }

    @Test
    void majorityGrantsLease() {
        PeerChannel channel = cluster.channel(Cluster.ONE);
        PeerLeaseStore firstStore = startStore(Cluster.ONE, channel);
        PeerLeaseStore secondStore = startStore(Cluster.TWO, cluster.channel(Cluster.TWO));
        cluster.time.advance(Duration.ofSeconds(30));
        List<AcquireAnswer> answers = new ArrayList<>();
        List<Resource> notifiedResources = new ArrayList<>();
        WakeUps.Subscription subscription = secondStore.subscribe(notifiedResources::add);

        firstStore.acquire(request(Cluster.ONE), answers::add);
        cluster.time.advance(Duration.ofSeconds(1));

        assertThat(answers).singleElement().isInstanceOf(AcquireAnswer.Granted.class);
        assertThat(firstStore.state()).isEqualTo(PeerState.READY);
        assertThat(firstStore.refusals()).isEmpty();
        assertThat(firstStore.claims()).isOne();
        assertThat(secondStore.records()).isOne();
        assertThat(firstStore.longestLease()).isEqualTo(GROUP.longestGrant());
        PeerStatus status = new PeerStatus("one", "tickets", GROUP, channel, firstStore, false);
        assertThat(status.state()).isEqualTo(PeerState.READY);
        assertThat(status.hasQuorum()).isTrue();
        MeterRegistry meters = new SimpleMeterRegistry();
        new PeerMeters(channel, firstStore, GROUP.voters()).bindTo(meters);
        assertThat(meters.getMeters()).isNotEmpty();
        subscription.close();
        firstStore.close();
        secondStore.close();
        firstStore.acquire(request(Cluster.ONE), answers::add);
        assertThat(answers.get(1))
                .isInstanceOfSatisfying(
                        AcquireAnswer.Unknown.class,
                        unknown -> assertThat(unknown.cause()).isInstanceOf(NoMajorityException.class));
        assertThat(notifiedResources).isEmpty();
        assertThat(List.of(PeerState.values())).contains(PeerState.RECOVERING, PeerState.SUPERSEDED);
    }

    private LeaseRequest request(ProcessId owner) {
        return new LeaseRequest(
                SEAT,
                new Ticket(cluster.time.now().micros(), owner),
                Duration.ofSeconds(5),
                new Holder(owner, "main"),
                cluster.time.now());
    }

    @Test
    void groupExposesSharedSettings() {
        assertThat(GROUP)
                .isEqualTo(new PeerGroup(
                        GROUP.voters(), GROUP.longestGrant(), GROUP.maxClockDifference(), GROUP.workersMayAsk()));
        assertThat(GROUP.quorum()).isEqualTo(2);
        assertThat(GROUP.inWords()).contains("one", "two");
        assertThat(GROUP.fingerprint()).isNotZero();
    }

    @Test
    void dataDirectoryBelongsToOneProcess(@TempDir Path tempDir) {
        try (DataDirectory directory = new DataDirectory(tempDir, "one", Runnable::run)) {
            long incarnation = directory.nextIncarnation(1);
            assertThat(directory.nextIncarnation(1)).isGreaterThan(incarnation);
            directory.raise(7).toCompletableFuture().join();
            assertThat(directory.stored()).isEqualTo(7);
            assertThatExceptionOfType(DataDirectoryException.class)
                    .isThrownBy(() -> new DataDirectory(tempDir, "one", Runnable::run));
        }
    }
}
