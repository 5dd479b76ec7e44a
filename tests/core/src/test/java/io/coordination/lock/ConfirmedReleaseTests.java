package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.test.FaultyStore;
import io.coordination.test.FaultyStore.Fault;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
@Tag("integration")
class ConfirmedReleaseTests {

    private static final Resource SEAT = Resource.named("seat");

    private final VirtualTime time = new VirtualTime();
    private final FaultyStore store = new FaultyStore(new LocalLeaseStore(time));
    private final DistributedLockManager locks = new LockManagerBuilder()
            .store(store)
            .timeSource(time)
            .scheduler(time)
            .executor(Runnable::run)
            .build();

    @ParameterizedTest
    @CsvSource({"NONE, true", "REQUEST_LOST, false", "REPLY_LOST, false", "THROWS, false"})
    void resultIndicatesWhetherStoreConfirmedRelease(Fault fault, boolean isConfirmed) throws InterruptedException {
        store.onRelease(fault);

        assertThat(locks.acquire(SEAT).closeAndWait()).isEqualTo(isConfirmed);
        assertThat(locks.acquire(Resource.named("other")).closeAsync()).isCompletedWithValue(isConfirmed);
    }

    @Test
    void unansweredReleaseKeepsResultAndInterruptStatus() throws InterruptedException {
        store.onRelease(Fault.SILENT);
        CompletableFuture<String> asyncResult = locks.callAsync(
                Resource.named("other"), LockOptions.defaults(), lease -> CompletableFuture.completedFuture("sent"));

        String result = locks.call(SEAT, LockOptions.defaults(), lease -> {
            Thread.currentThread().interrupt();
            return "sold";
        });

        assertThat(Thread.interrupted()).isTrue();
        assertThat(result).isEqualTo("sold");
        assertThat(asyncResult.join()).isEqualTo("sent");
    }

    @Test
    void releaseCanBeAwaitedAfterClose() throws InterruptedException {
        Lease lease = locks.acquire(SEAT);
        store.onRelease(Fault.REQUEST_LOST);
        lease.close();
        assertThat(lease.closeAndWait()).isFalse();

        store.onRelease(Fault.NONE);
        time.advance(Duration.ofSeconds(3));

        assertThat(lease.closeAndWait()).isTrue();
    }

    @Test
    void closeDoesNotWaitWhileInstanceKeepsLock() throws InterruptedException {
        store.onRelease(Fault.SILENT);
        Lease first = locks.acquire(SEAT);
        CompletableFuture<Lease> waiter =
                locks.acquireAsync(SEAT, LockOptions.defaults().withMinimumHold(Duration.ofMinutes(1)));

        assertThat(first.reenter().closeAsync())
                .as("another handle is still open")
                .isCompletedWithValue(true);
        assertThat(first.closeAsync())
                .as("the lock is handed to a local waiter")
                .isCompletedWithValue(true);
        assertThat(waiter.join().closeAsync())
                .as("a minimum hold keeps the lock")
                .isCompletedWithValue(true);
        assertThat(store.releases()).isZero();
    }
}
