package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.oneSlot;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.test.VirtualTime;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that operations which wait for a lock leave their slot to others. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LockWaitsTests {

    private static final Resource SEAT = Resource.named("seat");

    private final VirtualTime time = new VirtualTime();

    @AutoClose
    private final DistributedLockManager locks =
            new LockManagerBuilder().timeSource(time).scheduler(time).build();

    private OperationsUnderTest start() {
        return new OperationsUnderTest(time, oneSlot().locks(locks).queueCapacity(2));
    }

    private OperationHandle<Boolean> submitWaiter(OperationsUnderTest operations, int waiters) {
        OperationHandle<Boolean> handle = operations.executor.submit(
                operations.loggingOperation("waiter").withLock(SEAT, LockOptions.defaults()));
        time.advance(LockWaits.THRESHOLD);
        while (locks.status(SEAT).orElseThrow().waiting() < waiters) {
            Thread.onSpinWait();
        }
        return handle;
    }

    @Test
    void waiterLeavesItsSlotAndContinuesAboveTheLimit() throws Exception {
        try (OperationsUnderTest operations = start()) {
            Lease lease = locks.acquire(SEAT);
            OperationHandle<Boolean> waiter = submitWaiter(operations, 1);

            OperationHandle<String> other = operations.occupySlot();
            lease.close();
            OperationsUnderTest.awaitReport(waiter);
            OperationHandle<Boolean> next = operations.executor.submit(operations.loggingOperation("next"));

            assertThat(next.state()).isEqualTo(OperationState.QUEUED);
            operations.release();
            other.await();
            next.await();
            assertThat(operations.log).containsExactly("waiter", "next");
        }
    }

    @Test
    void waitersWithoutASlotAreBounded() throws Exception {
        try (OperationsUnderTest operations = start()) {
            Lease lease = locks.acquire(SEAT);
            OperationHandle<Boolean> first = submitWaiter(operations, 1);
            submitWaiter(operations, 2);
            submitWaiter(operations, 3);
            OperationHandle<Boolean> other = operations.executor.submit(operations.loggingOperation("other"));
            time.advance(OperationsUnderTest.SECOND);
            assertThat(other.state()).isEqualTo(OperationState.QUEUED);

            first.cancel("No longer needed.");
            other.await();

            assertThat(operations.log).containsExactly("other");
            lease.close();
        }
    }
}
