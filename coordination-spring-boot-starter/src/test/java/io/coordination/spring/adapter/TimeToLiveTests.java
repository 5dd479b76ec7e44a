package io.coordination.spring.adapter;

import static io.coordination.spring.adapter.SpringIntegrationTests.isFree;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.lock.FencingToken;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;

/** Tests locks acquired with a time to live, which Spring Integration supports since version 7. */
@SuppressWarnings("LockNotBeforeTry") // Locks are left to expire on purpose
class TimeToLiveTests {
    private final VirtualTime time = new VirtualTime();
    private final CoordinationLockRegistry registry = new CoordinationLockRegistry(
            new LockManagerBuilder().timeSource(time).scheduler(time).build(), "orders");
    private final DistributedLock lock = registry.obtain("7");

    @Test
    void lockExpiresAfterItsTimeToLiveUnlessRenewed() {
        lock.lock(Duration.ofSeconds(10));
        time.advance(Duration.ofSeconds(9));
        registry.renewLock("7", Duration.ofHours(1));
        time.advance(Duration.ofMinutes(59));
        assertThat(isFree(lock)).isFalse();
        time.advance(Duration.ofMinutes(2));
        assertThat(isFree(lock)).isTrue();
        assertThatIllegalStateException().isThrownBy(() -> registry.renewLock("7"));
        assertThatThrownBy(lock::unlock).isInstanceOf(ConcurrentModificationException.class);
    }

    @Test
    void reentryAfterExpiryReacquiresAFreeLock() {
        lock.lock(Duration.ofSeconds(10));
        FencingToken first = registry.lease("7").orElseThrow().token();
        time.advance(Duration.ofSeconds(11));

        assertThat(lock.tryLock()).isTrue();

        assertThat(registry.lease("7").orElseThrow().token()).isGreaterThan(first);
        lock.unlock();
        assertThat(isFree(lock)).isFalse();
        lock.unlock();
        assertThat(isFree(lock)).isTrue();
    }

    @Test
    void reentryAfterExpiryFailsIfHeldByAnotherThread() {
        lock.lock(Duration.ofSeconds(10));
        time.advance(Duration.ofSeconds(11));
        CompletableFuture.runAsync(lock::lock).join();

        assertThat(lock.tryLock()).isFalse();

        assertThat(registry.lease("7")).isEmpty();
        assertThatThrownBy(lock::unlock).isInstanceOf(ConcurrentModificationException.class);
        assertThatThrownBy(lock::unlock)
                .isInstanceOf(IllegalMonitorStateException.class)
                .hasMessageContaining("does not own");
    }

    @Test
    void lockIsRenewedAutomaticallyWithAScheduler() throws InterruptedException {
        registry.setRenewalTaskScheduler(new SimpleAsyncTaskScheduler());
        assertThat(lock.tryLock(Duration.ZERO, Duration.ofSeconds(1))).isTrue();
        time.advance(Duration.ofHours(1));
        assertThat(isFree(lock)).isFalse();
    }
}
