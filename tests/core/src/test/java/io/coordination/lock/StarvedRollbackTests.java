package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.internal.LeaseListener;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.PoolCheck;
import io.coordination.lock.internal.PoolGuard;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A rollback holds the seat and waits for a full pool. A caller keeps a connection, and waits for the table. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StarvedRollbackTests {

    private static final Resource SEAT = Resource.named("seat");
    private static final Resource TABLE = Resource.named("table");

    private final VirtualTime time = new VirtualTime();
    private final DistributedLockManager locks = new LockManagerBuilder()
            .timeSource(time)
            .scheduler(time)
            .listener(new LeaseListener() {
                @Override
                public PoolCheck findPoolCheck() {
                    return _ -> true;
                }
            })
            .build();
    private final LongWaits waits = LockManagerBuilder.findLongWaits(locks).orElseThrow();

    @AfterEach
    void close() {
        locks.close();
    }

    @Test
    void victimOfACycleThroughTheRollbackIsToldOfThePool() throws Exception {
        assertThat(abortCallerInCycleThrough(SEAT))
                .isExactlyInstanceOf(LockNotAcquiredException.class)
                .hasMessageContainingAll("sale-1", "exhausted pool");
    }

    @Test
    void victimOfAnotherCycleGetsItsDeadlock() throws Exception {
        assertThat(abortCallerInCycleThrough(Resource.named("menu"))).isInstanceOf(LockDeadlockException.class);
    }

    /** Does what the search across instances does with a cycle that it has found. */
    private Exception abortCallerInCycleThrough(Resource held) throws InterruptedException {
        CompletableFuture<Exception> refusal = new CompletableFuture<>();
        try (var _ = locks.acquire(TABLE)) {
            Thread.ofPlatform().start(() -> {
                try {
                    locks.acquire(TABLE).close();
                } catch (InterruptedException | LockNotAcquiredException failure) {
                    refusal.complete(failure);
                }
            });
            while (locks.status(TABLE).orElseThrow().waiting() == 0) {
                Thread.onSpinWait();
            }
            time.advance(Duration.ofSeconds(2));
            while (waits.list().isEmpty()) {
                Thread.onSpinWait();
            }
            Deadlock.Wait caller = waits.list().getFirst();
            return locks.call(SEAT, _ -> {
                Runnable stop = new PoolGuard(
                                "sale-1",
                                List.of(LeaseOwner.ofThread()),
                                (delay, check) -> time.at(time.nanos() + delay.toNanos(), check),
                                () -> 0)
                        .start(Duration.ZERO, null);
                time.advance(Duration.ofSeconds(2));
                assertThat(waits.findHolds(SEAT)).containsExactly(new Deadlock.Hold(SEAT, caller));

                waits.abortVictim(new Deadlock(caller, List.of(new Deadlock.Hold(held, caller))));
                stop.run();
                return refusal.join();
            });
        }
    }
}
