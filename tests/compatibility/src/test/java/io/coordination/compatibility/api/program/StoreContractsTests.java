package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.channel.Transport;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.FencingToken;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.lock.WakeUps;
import io.coordination.test.BlockingStoreUnderTest;
import io.coordination.test.ChannelContract;
import io.coordination.test.ChannelsUnderTest;
import io.coordination.test.FaultyStore;
import io.coordination.test.FencedMutexHistory;
import io.coordination.test.InMemoryNetwork;
import io.coordination.test.LeaseStoreContract;
import io.coordination.test.LockManagerContract;
import io.coordination.test.SimulatedPeers;
import io.coordination.test.StoreUnderTest;
import io.coordination.test.VirtualTime;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Tests the contracts in {@code coordination-test}, with which the author of a store or transport verifies it. */
class StoreContractsTests {

    private static final class LocalStore implements StoreUnderTest {

        private final VirtualTime time = new VirtualTime();
        private final LocalLeaseStore store = new LocalLeaseStore(time);

        @Override
        public LeaseStore store() {
            return store;
        }

        @Override
        public WakeUps wakeUps() {
            return store;
        }

        @Override
        public TimeSource time() {
            return time;
        }

        @Override
        public Scheduler scheduler() {
            return time;
        }

        @Override
        public void pass(Duration duration) {
            time.advance(duration);
        }

        @Override
        public Duration slack() {
            return Duration.ZERO;
        }
    }

    @Nested
    class LeaseStoreTests extends LeaseStoreContract {

        @Override
        protected StoreUnderTest newStore() {
            return new LocalStore();
        }
    }

    @Nested
    class LockManagerTests extends LockManagerContract {

        @Override
        protected StoreUnderTest newStore() {
            return new LocalStore();
        }
    }

    @Nested
    class TransportTests extends ChannelContract {

        @Override
        protected ChannelsUnderTest newNetwork() {
            return new VirtualNetwork();
        }
    }

    private static final class VirtualNetwork implements ChannelsUnderTest {

        private static final int TIMEOUT_MILLIS = 600_000;

        private final VirtualTime time = new VirtualTime();
        private final InMemoryNetwork network = new InMemoryNetwork(time, time, Duration.ofMillis(1), 100_000_000);

        @Override
        public URI address(String node) {
            return InMemoryNetwork.address(node);
        }

        @Override
        public Transport transport(String node) {
            return network.transport(node);
        }

        @Override
        public TimeSource time() {
            return time;
        }

        @Override
        public Scheduler scheduler() {
            return time;
        }

        @Override
        public void await(String description, BooleanSupplier condition) {
            for (int i = 0; !condition.getAsBoolean(); i++) {
                assertThat(i).as(description).isLessThan(TIMEOUT_MILLIS);
                time.advance(Duration.ofMillis(1));
            }
        }

        @Override
        public void breakPipes(String node) {
            network.breakPipes(node);
        }

        @Override
        public void close() {
            time.close();
        }
    }

    @Test
    void storeFailureIsReportedToCaller() throws InterruptedException {
        FaultyStore store = new FaultyStore(new LocalLeaseStore(new VirtualTime()));
        try (DistributedLockManager locks =
                new LockManagerBuilder().store(store).build()) {
            store.onAcquire(FaultyStore.Fault.REQUEST_LOST);
            assertThatExceptionOfType(LockNotAcquiredException.class)
                    .isThrownBy(() -> locks.acquire(
                            Resource.named("seat"), LockOptions.defaults().withWaitAtMost(Duration.ZERO)))
                    .satisfies(failure ->
                            assertThat(failure.reason()).isEqualTo(LockNotAcquiredException.Reason.STORE_UNAVAILABLE));
            store.onAcquire(FaultyStore.Fault.NONE);
            store.onRenew(FaultyStore.Fault.REPLY_LOST);
            store.onRelease(FaultyStore.Fault.NONE);
            locks.acquire(Resource.named("seat")).close();
        }
        assertThat(store.acquisitions()).isEqualTo(2);
        assertThat(store.renewals()).isZero();
        assertThat(store.releases()).isPositive();
        assertThat(FaultyStore.Fault.valueOf("THROWS")).isNotEqualTo(FaultyStore.Fault.SILENT);
        store.onRelease(FaultyStore.Fault.THROWS);
        assertThatIllegalStateException()
                .isThrownBy(() -> store.release(Resource.named("seat"), new Ticket(1, Cluster.ONE), answer -> {}));
    }

    @Test
    void validHistoryIsLinearizable() {
        FencedMutexHistory history = new FencedMutexHistory();
        history.granted(new FencingToken(1), 0, 1);
        history.released(new FencingToken(1), 2, 3);
        history.granted(new FencingToken(2), 0, 4);
        assertThat(history.objection()).isNull();
        assertThat(history.size()).isEqualTo(2);
    }

    @Test
    void blockingStoresAndSimulatedPeersCanBeTested() {
        AtomicLong clock = new AtomicLong();
        StoreUnderTest blocking = new BlockingStoreUnderTest(new EmptyStore(), null, clock::set);
        long before = clock.get();
        blocking.pass(Duration.ofMillis(1));
        assertThat(clock).hasValue(before + 1_000);

        SimulatedPeers peers = new SimulatedPeers(Duration.ofSeconds(1));
        peers.stopVoter(0);
        assertThat(peers.longestLease()).isEqualTo(Duration.ofSeconds(1));
    }

    private static final class EmptyStore implements BlockingLeaseStore {

        @Override
        public AcquireAnswer acquire(LeaseRequest request) {
            return new AcquireAnswer.TakenAway();
        }

        @Override
        public RenewAnswer renew(LeaseRequest request) {
            return new RenewAnswer.NotHeld();
        }

        @Override
        public void release(Resource resource, Ticket ticket) {}
    }
}
