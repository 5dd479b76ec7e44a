package io.coordination.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockNotAcquiredException.Reason;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.test.FaultyStore.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Contract tests for locks with several permits, using three lock managers on one store. Subclasses supply the store.
 */
@Timeout(120)
public abstract class PermitContract {

    private static final Duration LEASE = Duration.ofSeconds(3);
    private static final LockOptions THREE_PERMITS = LockOptions.defaults()
            .withLease(LEASE)
            .withWaitAtMost(Duration.ofSeconds(60))
            .withPermits(3);
    private static final LockOptions NO_WAIT = THREE_PERMITS.withWaitAtMost(Duration.ZERO);
    private static final Resource EXPORTS = Resource.of("exports", "Müller & 'Söhne' \uD83D\uDE00");

    private StoreUnderTest fixture;
    private FaultyStore faultyStore;
    private DistributedLockManager a;
    private DistributedLockManager b;
    private DistributedLockManager c;

    /** {@return an empty store} */
    protected abstract StoreUnderTest newStore();

    @BeforeEach
    final void createManagers() {
        fixture = newStore();
        faultyStore = new FaultyStore(fixture.store());
        a = createManager("a", faultyStore);
        b = createManager("b", fixture.store());
        c = createManager("c", fixture.store());
    }

    @AfterEach
    final void closeManagers() {
        List.of(a, b, c).forEach(DistributedLockManager::close);
    }

    @Test
    void admitsAsManyCallersAsThereArePermits() {
        List<Lease> held = List.of(acquire(a, NO_WAIT), acquire(b, NO_WAIT), acquire(a, NO_WAIT));

        assertThat(held).extracting(Lease::resource).doesNotHaveDuplicates();
        assertThat(awaitRefusal(c.acquireAsync(EXPORTS, NO_WAIT)).reason()).isEqualTo(Reason.BUSY);
        assertThat(awaitRefusal(a.acquireAsync(EXPORTS, NO_WAIT))).hasMessageContaining("3 permits");
    }

    @Test
    void releasedPermitIsReacquiredWithLargerToken() {
        Lease released = List.of(acquire(a, NO_WAIT), acquire(a, NO_WAIT), acquire(a, NO_WAIT))
                .get(1);
        await(released.closeAsync());

        Lease next = acquire(b, NO_WAIT);

        assertThat(next.resource()).isEqualTo(released.resource());
        assertThat(next.token()).isGreaterThan(released.token());
    }

    @Test
    void plainLockCallerConsumesOnePermit() {
        acquire(a, NO_WAIT.withPermits(1));
        acquire(b, NO_WAIT);
        acquire(b, NO_WAIT);

        assertThat(awaitRefusal(c.acquireAsync(EXPORTS, NO_WAIT)).reason()).isEqualTo(Reason.BUSY);
    }

    @Test
    void waitersAreServedInOrderForAnyPermit() {
        List<Lease> held = List.of(acquire(a, THREE_PERMITS), acquire(a, THREE_PERMITS), acquire(a, THREE_PERMITS));
        List<CompletableFuture<Lease>> waiting = new ArrayList<>();
        for (int i = 0; i < held.size(); i++) {
            waiting.add(b.acquireAsync(EXPORTS, THREE_PERMITS));
            advanceTime(Duration.ofMillis(100));
        }

        for (int i = 0; i < held.size(); i++) {
            assertThat(waiting.subList(i, waiting.size())).noneMatch(CompletableFuture::isDone);
            held.get(i).close();
            assertThat(await(waiting.get(i)).resource()).isEqualTo(held.get(i).resource());
            advanceTime(Duration.ofMillis(100));
        }
    }

    @Test
    void deadWaiterDoesNotKeepReleasedPermit() {
        List<Lease> held = List.of(acquire(b, THREE_PERMITS), acquire(b, THREE_PERMITS), acquire(b, THREE_PERMITS));
        CompletableFuture<Lease> deadWaiter = a.acquireAsync(EXPORTS, THREE_PERMITS);
        advanceTime(Duration.ofMillis(100));
        faultyStore.onRelease(Fault.SILENT);
        a.close();
        held.get(0).close();

        CompletableFuture<Lease> waiting = c.acquireAsync(EXPORTS, THREE_PERMITS);
        advanceTime(LEASE.plus(LEASE));

        Lease next = await(waiting);

        assertThat(next.resource()).isEqualTo(held.get(0).resource());
        assertThat(deadWaiter).isCompletedExceptionally();
    }

    @Test
    void crashedHoldersPermitIsFreedOnExpiry() {
        Lease crashed = acquire(a, THREE_PERMITS);
        List<Lease> alive = List.of(acquire(b, THREE_PERMITS), acquire(b, THREE_PERMITS));
        faultyStore.onRenew(Fault.SILENT);
        faultyStore.onRelease(Fault.SILENT);
        CompletableFuture<Lease> waiting = c.acquireAsync(EXPORTS, THREE_PERMITS);
        advanceTime(LEASE.dividedBy(2));
        assertThat(waiting).isNotDone();

        advanceTime(LEASE);

        assertThat(await(waiting).token()).isGreaterThan(crashed.token());
        assertThat(alive).extracting(Lease::state).doesNotContain(LeaseState.LOST);
    }

    /**
     * One acquisition queues for all permits. Once it gets one, withdrawing from the other queues must not release that
     * permit.
     */
    @Test
    void servedWaiterKeepsItsPermit() {
        List<Lease> held = List.of(acquire(a, THREE_PERMITS), acquire(a, THREE_PERMITS), acquire(a, THREE_PERMITS));
        CompletableFuture<Lease> waiting = b.acquireAsync(EXPORTS, THREE_PERMITS);
        advanceTime(Duration.ofMillis(100));
        held.get(0).close();
        Lease served = await(waiting);

        advanceTime(LEASE);

        assertThat(served.state()).isNotEqualTo(LeaseState.LOST);
        assertThat(awaitRefusal(c.acquireAsync(EXPORTS, NO_WAIT)).reason()).isEqualTo(Reason.BUSY);
    }

    private DistributedLockManager createManager(String nodeId, LeaseStore store) {
        return LockManagerContract.managerBuilder(fixture, nodeId, store).build();
    }

    private Lease acquire(DistributedLockManager instance, LockOptions options) {
        return await(instance.acquireAsync(EXPORTS, options));
    }

    private void advanceTime(Duration duration) {
        fixture.pass(duration.plus(fixture.slack()));
    }

    private <T> T await(CompletableFuture<T> pending) {
        for (int i = 0; i < 100 && !pending.isDone(); i++) {
            fixture.pass(Duration.ofMillis(20));
        }
        assertThat(pending).succeedsWithin(Duration.ofSeconds(20));
        return pending.join();
    }

    private LockNotAcquiredException awaitRefusal(CompletableFuture<Lease> pending) {
        Throwable failure = await(pending.handle((lease, thrown) -> thrown));
        assertThat(failure).isInstanceOf(LockNotAcquiredException.class);
        return (LockNotAcquiredException) failure;
    }
}
