package io.coordination.spring.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.SchedulerLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.lock.LockContext;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SchedulerLockTests {

    @Test
    void callIsSkippedWhileLockIsHeld() {
        LockContext.with(Jobs.class).run(app -> {
            try (Lease competingLease =
                    app.getBean(DistributedLockManager.class).acquire(Resource.named("invoices"))) {
                competingLease.ensureHeld();
                app.getBean(Jobs.class).sendInvoices();
            }
            assertThat(app.getBean(Jobs.class).runs()).isZero();
        });
    }

    @Test
    void callIsSkippedDuringMinimumHold() {
        LockContext.with(Jobs.class).run(app -> {
            Jobs jobs = app.getBean(Jobs.class);
            jobs.sendInvoices();
            jobs.sendInvoices();
            assertThat(jobs.runs()).isEqualTo(1);

            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            assertThat(locks.tryAcquire(
                            Resource.named("invoices"), LockOptions.defaults().withWaitAtMost(Duration.ZERO)))
                    .isEmpty();
            // Shutdown does not wait for the rest of the 15-minute hold
            assertThat(locks.shutDown()).succeedsWithin(Duration.ofSeconds(30));
        });
    }

    static class Jobs {

        private final AtomicInteger runs = new AtomicInteger();

        @SchedulerLock(name = "invoices", minimumHold = "15m")
        public void sendInvoices() {
            runs.incrementAndGet();
        }

        public int runs() {
            return runs.get();
        }
    }
}
