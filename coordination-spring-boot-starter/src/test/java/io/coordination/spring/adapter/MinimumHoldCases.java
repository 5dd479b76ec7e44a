package io.coordination.spring.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockSet;
import io.coordination.lock.Resource;
import io.coordination.test.FaultyStore;
import io.coordination.test.FaultyStore.Fault;
import io.coordination.test.StoreUnderTest;
import io.coordination.time.Moment;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import net.javacrumbs.shedlock.core.LockConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the minimum hold time of locks on a real store with a manually advanced clock. The holder is disconnected
 * without shutting down.
 */
@Timeout(120)
public abstract class MinimumHoldCases {

    private static final Duration LEASE = Duration.ofMillis(300);
    private static final Duration MINIMUM_HOLD = Duration.ofMillis(1_200);
    private static final LockOptions NO_WAIT =
            LockOptions.defaults().withLease(LEASE).withWaitAtMost(Duration.ZERO);
    private static final LockOptions WITH_MINIMUM_HOLD = NO_WAIT.withMinimumHold(MINIMUM_HOLD);
    private static final Resource NEWSLETTER = Resource.named("newsletter");
    private static final Resource KEYED_LOCK = Resource.of("billing", "7");
    private static final List<Resource> ACCOUNT_LOCKS =
            List.of(Resource.of("account", "a"), Resource.of("account", "b"));
    private static final Resource EXPORTS = Resource.named("exports");
    private static final Resource HOLD_CHANGED_LOCK = Resource.named("changed");
    private static final Resource STILL_HELD_LOCK = Resource.named("in-progress");
    private static final Resource SHEDLOCK = Resource.named("shedlock");

    private final CountDownLatch holdOfHeldLockStored = new CountDownLatch(1);

    private StoreUnderTest fixture;
    private FaultyStore holderStore;
    private DistributedLockManager holderManager;
    private DistributedLockManager otherManager;

    protected abstract StoreUnderTest newStore();

    /**
     * Runs the documented command that ends the minimum hold of instance {@code box-a} on the lock {@code newsletter}.
     */
    protected abstract void endNewsletterHold();

    /** Verifies that the store's cleanup of old locks keeps {@code newsletter}, which is held for a year. */
    protected abstract void assertNewsletterIsNotRemoved(Moment now) throws Exception;

    @BeforeEach
    final void createManagers() {
        fixture = newStore();
        holderStore = new FaultyStore(reportingStoredHold(fixture.store()));
        holderManager = createManager("box-a", holderStore);
        otherManager = createManager("box-b", fixture.store());
    }

    @AfterEach
    final void closeManagers() {
        holderManager.close();
        otherManager.close();
    }

    @Test
    void minimumHoldOutlivesItsHolderForEveryKindOfLock() throws InterruptedException {
        holderManager.run(NEWSLETTER, WITH_MINIMUM_HOLD, lease -> {});
        holderManager.run(KEYED_LOCK, WITH_MINIMUM_HOLD, lease -> {});
        holderManager.acquireAll(LockSet.of(ACCOUNT_LOCKS, WITH_MINIMUM_HOLD)).closeAndWait();
        holderManager.run(EXPORTS, WITH_MINIMUM_HOLD.withPermits(2), lease -> {});
        holderManager.run(HOLD_CHANGED_LOCK, NO_WAIT, lease -> lease.holdFor(MINIMUM_HOLD, MINIMUM_HOLD));
        holderManager.acquire(STILL_HELD_LOCK, WITH_MINIMUM_HOLD);
        // Only a release waits for the store to confirm the hold
        holdOfHeldLockStored.await();
        new CoordinationLockProvider(holderManager)
                .lock(new LockConfiguration(Instant.now(), SHEDLOCK.name(), Duration.ofMinutes(10), MINIMUM_HOLD))
                .orElseThrow()
                .unlock();
        List<Resource> locks = List.of(
                NEWSLETTER,
                KEYED_LOCK,
                ACCOUNT_LOCKS.get(0),
                ACCOUNT_LOCKS.get(1),
                HOLD_CHANGED_LOCK,
                STILL_HELD_LOCK,
                SHEDLOCK);
        disconnectHolder();

        fixture.pass(MINIMUM_HOLD.minusMillis(20));
        for (Resource lock : locks) {
            assertThat(otherManager.tryAcquire(lock, NO_WAIT)).as("%s", lock).isEmpty();
        }
        assertThat(otherManager.tryAcquire(EXPORTS, NO_WAIT.withPermits(2)))
                .as("the other permit")
                .isPresent();
        assertThat(otherManager.tryAcquire(EXPORTS, NO_WAIT.withPermits(2))).isEmpty();

        fixture.pass(Duration.ofMillis(40));
        for (Resource lock : locks) {
            assertThat(otherManager.tryAcquire(lock, NO_WAIT)).as("%s", lock).isPresent();
        }
        assertThat(otherManager.tryAcquire(EXPORTS, NO_WAIT.withPermits(2))).isPresent();
    }

    @Test
    void operatorCanEndTheHoldOfADeadInstance() throws Exception {
        Lease deadInstanceLease = holderManager.acquire(NEWSLETTER, NO_WAIT.withMinimumHold(LockOptions.LONGEST));
        deadInstanceLease.closeAndWait();
        disconnectHolder();
        fixture.pass(LEASE.multipliedBy(2));
        assertNewsletterIsNotRemoved(fixture.time().now());
        assertThat(otherManager.tryAcquire(NEWSLETTER, NO_WAIT)).isEmpty();

        endNewsletterHold();

        Optional<Lease> next = otherManager.tryAcquire(NEWSLETTER, NO_WAIT);
        assertThat(next.orElseThrow().token()).isGreaterThan(deadInstanceLease.token());
    }

    private LeaseStore reportingStoredHold(LeaseStore store) {
        return (LeaseStore) Proxy.newProxyInstance(
                LeaseStore.class.getClassLoader(), new Class<?>[] {LeaseStore.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("renew")
                            && ((LeaseRequest) arguments[0]).resource().equals(STILL_HELD_LOCK)) {
                        arguments[1] = ((Consumer<?>) arguments[1]).andThen(answer -> holdOfHeldLockStored.countDown());
                    }
                    return method.invoke(store, arguments);
                });
    }

    private void disconnectHolder() {
        holderStore.onAcquire(Fault.SILENT);
        holderStore.onRenew(Fault.SILENT);
        holderStore.onRelease(Fault.SILENT);
    }

    private DistributedLockManager createManager(String nodeId, LeaseStore store) {
        return new LockManagerBuilder()
                .nodeId(nodeId)
                .store(store)
                .defaultOptions(NO_WAIT)
                .timeSource(fixture.time())
                .scheduler(fixture.scheduler())
                .build();
    }
}
