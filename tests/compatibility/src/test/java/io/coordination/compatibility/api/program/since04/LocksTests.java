package io.coordination.compatibility.api.program.since04;

import static io.coordination.compatibility.api.program.since04.Hotel.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.CoordinationException;
import io.coordination.TransactionAbortedException;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationHandle;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;

/** Takes locks without options, and fences their transactions. */
@Hotel.Open
class LocksTests {

    private static final Resource LIFT = Resource.named("lift");

    @Autowired
    DistributedLockManager locks;

    @Test
    void locksNeedNoOptions() throws Exception {
        try (Lease pool = locks.tryAcquire(Resource.named("pool")).orElseThrow();
                Lease sauna = locks.acquireAsync(Resource.named("sauna")).get()) {
            assertThat(List.of(pool, sauna))
                    .map(lease -> lease.resource().name())
                    .containsExactly("pool", "sauna");
        }
        Resource called = locks.call(LIFT, Lease::resource);
        int held = locks.callAll(
                List.of(LIFT, Resource.named("stairs")),
                lease -> lease.byResource().size());

        assertThat(called).isEqualTo(LIFT);
        assertThat(held).isEqualTo(2);
        assertThat(locks.callAsync(LIFT, lease -> CompletableFuture.completedFuture(lease.resource())))
                .succeedsWithin(TIMEOUT)
                .isEqualTo(LIFT);
    }

    @Test
    void annotationsFenceTransactions(@Autowired Hotel.Reception reception, @Autowired JdbcTemplate jdbc) {
        reception.checkIn();
        reception.audit();

        assertThat(jdbc.queryForList("select * from coordination_fence").toString())
                .contains("check-in", "night-audit");
    }

    @Test
    void propertyFencesALock() {
        LockOptions safe = locks.optionsFor(Resource.named("safe"));

        assertThat(safe.fenced()).isTrue();
        assertThat(safe.withFenced(false))
                .isEqualTo(new LockOptions(
                        safe.lease(),
                        safe.waitAtMost(),
                        safe.retryInterval(),
                        safe.maxRetries(),
                        safe.maximumHold(),
                        safe.onLost(),
                        safe.renew(),
                        safe.minimumHold(),
                        safe.permits(),
                        false));
    }

    @Test
    void operationReleasesItsSlotWhileItWaitsForALock() throws Exception {
        try (AtomicOperationExecutor operations = new OperationExecutorBuilder()
                .locks(locks)
                .concurrency(1)
                .releaseSlotOnLockWait(true)
                .build()) {
            OperationHandle<String> waiter;
            try (Lease lease = locks.acquireAsync(LIFT).get()) {
                waiter = operations.submit(
                        Operation.of("ride", context -> "by lift").withLock(lease.resource(), LockOptions.defaults()));

                assertThat(operations
                                .submit(Operation.of("walk", context -> "on foot"))
                                .await())
                        .isEqualTo("on foot");
            }
            assertThat(waiter.await()).isEqualTo("by lift");
        }
    }

    @Test
    void abortedTransactionIsACoordinationException() {
        CoordinationException failure = new TransactionAbortedException("check-in");

        assertThat(failure).hasMessageContaining("check-in");
    }
}
