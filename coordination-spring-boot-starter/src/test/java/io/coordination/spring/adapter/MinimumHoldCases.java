package io.coordination.spring.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockSet;
import io.coordination.lock.Resource;
import io.coordination.test.FaultyStore;
import io.coordination.test.FaultyStore.Fault;
import io.coordination.test.StoreUnderTest;
import io.coordination.time.Moment;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.javacrumbs.shedlock.core.LockConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests minimum holds on a real store with a stopped clock. The holder is disconnected without shutting down. */
@Timeout(120)
public abstract class MinimumHoldCases {

    private static final Duration LEASE = Duration.ofMillis(300);
    private static final Duration HOLD = Duration.ofMillis(1_200);
    private static final LockOptions ONCE =
            LockOptions.defaults().withLease(LEASE).withWaitAtMost(Duration.ZERO);
    private static final LockOptions HOLDING = ONCE.withMinimumHold(HOLD);
    private static final Resource NEWSLETTER = Resource.named("newsletter");
    private static final Resource KEYED = Resource.of("billing", "7");
    private static final List<Resource> SEVERAL = List.of(Resource.of("account", "a"), Resource.of("account", "b"));
    private static final Resource EXPORTS = Resource.named("exports");
    private static final Resource CHANGED = Resource.named("changed");
    private static final Resource AT_WORK = Resource.named("at-work");
    private static final Resource OF_SHEDLOCK = Resource.named("shedlock");

    private StoreUnderTest under;
    private FaultyStore connection;
    private DistributedLockManager here;
    private DistributedLockManager there;

    protected abstract StoreUnderTest newStore();

    /** Runs the command from the manual that ends the hold of node id {@code box-a} on the lock {@code newsletter}. */
    protected abstract void endHoldOfNewsletter();

    /** Verifies that the store's cleanup of old locks keeps {@code newsletter}, which is held for a year. */
    protected abstract void assertNewsletterIsNotRemoved(Moment now) throws Exception;

    @BeforeEach
    final void makeManagers() {
        under = newStore();
        connection = new FaultyStore(under.store());
        here = manager("box-a", connection);
        there = manager("box-b", under.store());
    }

    @AfterEach
    final void closeManagers() {
        here.close();
        there.close();
    }

    @Test
    void eachKindOfLockKeepsItsHoldWithoutItsHolder() throws InterruptedException {
        here.run(NEWSLETTER, HOLDING, lease -> {});
        here.run(KEYED, HOLDING, lease -> {});
        here.acquireAll(LockSet.of(SEVERAL, HOLDING)).closeAndWait();
        here.run(EXPORTS, HOLDING.withPermits(2), lease -> {});
        here.run(CHANGED, ONCE, lease -> lease.holdFor(HOLD, HOLD));
        here.acquire(AT_WORK, HOLDING);
        new CoordinationLockProvider(here)
                .lock(new LockConfiguration(Instant.now(), OF_SHEDLOCK.name(), Duration.ofMinutes(10), HOLD))
                .orElseThrow()
                .unlock();
        List<Resource> locks =
                List.of(NEWSLETTER, KEYED, SEVERAL.get(0), SEVERAL.get(1), CHANGED, AT_WORK, OF_SHEDLOCK);
        cutOff();

        under.pass(HOLD.minusMillis(20));
        for (Resource lock : locks) {
            assertThat(there.tryAcquire(lock, ONCE)).as("%s", lock).isEmpty();
        }
        assertThat(there.tryAcquire(EXPORTS, ONCE.withPermits(2)))
                .as("the other permit")
                .isPresent();
        assertThat(there.tryAcquire(EXPORTS, ONCE.withPermits(2))).isEmpty();

        under.pass(Duration.ofMillis(40));
        for (Resource lock : locks) {
            assertThat(there.tryAcquire(lock, ONCE)).as("%s", lock).isPresent();
        }
        assertThat(there.tryAcquire(EXPORTS, ONCE.withPermits(2))).isPresent();
    }

    @Test
    void anOperatorEndsTheHoldOfADeadInstance() throws Exception {
        Lease dead = here.acquire(NEWSLETTER, ONCE.withMinimumHold(LockOptions.LONGEST));
        dead.closeAndWait();
        cutOff();
        under.pass(LEASE.multipliedBy(2));
        assertNewsletterIsNotRemoved(under.time().now());
        assertThat(there.tryAcquire(NEWSLETTER, ONCE)).isEmpty();

        endHoldOfNewsletter();

        Optional<Lease> next = there.tryAcquire(NEWSLETTER, ONCE);
        assertThat(next.orElseThrow().token()).isGreaterThan(dead.token());
    }

    private void cutOff() {
        connection.onAcquire(Fault.SILENT);
        connection.onRenew(Fault.SILENT);
        connection.onRelease(Fault.SILENT);
    }

    private DistributedLockManager manager(String nodeId, LeaseStore store) {
        return new LockManagerBuilder()
                .nodeId(nodeId)
                .store(store)
                .defaultOptions(ONCE)
                .timeSource(under.time())
                .scheduler(under.scheduler())
                .build();
    }
}
