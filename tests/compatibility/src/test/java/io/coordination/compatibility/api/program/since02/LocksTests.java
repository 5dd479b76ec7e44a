package io.coordination.compatibility.api.program.since02;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.Acquisition;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockStatus;
import io.coordination.lock.Resource;
import io.coordination.runtime.Callbacks;
import io.coordination.spring.adapter.CoordinationLockProvider;
import io.coordination.spring.adapter.CoordinationLockRegistry;
import io.coordination.spring.adapter.SideBySide;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how an application inspects locks, and how code written for ShedLock or Spring Integration acquires them. */
class LocksTests {

    private static final Resource SEAT = Resource.named("seat");
    private static final Duration HOUR = Duration.ofHours(1);

    private final AtomicInteger decoratorCalls = new AtomicInteger();
    private final DistributedLockManager locks = new LockManagerBuilder()
            .nodeId("shop-a")
            .decorator(callback -> {
                decoratorCalls.incrementAndGet();
                return callback;
            })
            .build();

    @AfterEach
    void close() {
        locks.close();
    }

    @Test
    void managerReportsLockHolder() throws InterruptedException {
        Lease lease = locks.acquire(SEAT);
        lease.holdFor(Duration.ZERO, HOUR);
        lease.onLost(loss -> {});

        Acquisition holder = locks.acquisitions(SEAT, 5).get(0);
        assertThat(holder).isEqualTo(new Acquisition(holder.holder(), holder.thread(), holder.holds(), holder.age()));
        assertThat(holder.holds()).isTrue();
        LockStatus status = locks.status(SEAT).orElseThrow();
        assertThat(status).isEqualTo(new LockStatus(SEAT, status.held(), 0, null, status.elsewhere()));
        assertThat(decoratorCalls).hasPositiveValue();
        CompletableFuture<?> idle = locks.whenIdle();
        assertThat(idle).isNotDone();
        lease.close();
        assertThat(idle).succeedsWithin(Shop.TIMEOUT);
    }

    @Test
    void storeReportsRemoteHolder() {
        LockStatus.Elsewhere elsewhere = LockStatus.Elsewhere.read("shop-b/7", 3);

        assertThat(elsewhere.process()).isEqualTo(ProcessId.parse("shop-b/7"));
        assertThat(elsewhere.token()).isEqualTo(new FencingToken(3 * FencingToken.BLOCK));
        assertThat(new AcquireAnswer.Busy(HOUR, "shop-b", elsewhere).elsewhere())
                .isEqualTo(
                        new LockStatus.Elsewhere(new ProcessId("shop-b", 7), new FencingToken(3 * FencingToken.BLOCK)));
    }

    @Test
    void shedLockProviderAcquiresLeases() {
        CoordinationLockProvider provider = new CoordinationLockProvider(locks);

        SimpleLock lock = provider.lock(invoicesLockConfiguration()).orElseThrow();

        assertThat(provider.lease("invoices").map(Lease::resource)).contains(Resource.named("invoices"));
        lock.unlock();
        assertThat(provider.lease("invoices")).isEmpty();
    }

    @Test
    void sideBySideProviderAcquiresBothLocks() {
        LockProvider legacyProvider = configuration -> Optional.of(() -> {});
        var sideBySide = (LockProvider)
                new SideBySide(() -> locks).postProcessAfterInitialization(legacyProvider, "lockProvider");

        SimpleLock lock = sideBySide.lock(invoicesLockConfiguration()).orElseThrow();

        assertThat(locks.status(Resource.named("invoices"))).isPresent();
        lock.unlock();
    }

    private static LockConfiguration invoicesLockConfiguration() {
        return new LockConfiguration(Instant.now(), "invoices", HOUR, Duration.ZERO);
    }

    @Test
    void springIntegrationRegistryAcquiresLeases() {
        CoordinationLockRegistry registry = new CoordinationLockRegistry(locks, "orders");
        Lock lock = registry.obtain("17");

        lock.lock();
        try {
            assertThat(registry.lease("17").map(Lease::resource)).contains(Resource.of("orders", "17"));
        } finally {
            lock.unlock();
        }
    }

    @Test
    void callbacksRunOnApplicationThreads() {
        ExecutorService executor = Executors.newSingleThreadExecutor(task -> new Thread(task, "callbacks"));

        assertThat(CompletableFuture.supplyAsync(() -> Thread.currentThread().getName(), Callbacks.on(executor)))
                .succeedsWithin(Shop.TIMEOUT)
                .isEqualTo("callbacks");
        executor.shutdown();
    }

    @Test
    void eachClockCanBeReadSeparately() {
        TimeSource time = () -> new Moment(1, 2);

        assertThat(List.of(time.nanos(), time.micros())).containsExactly(1L, 2L);
    }
}
