package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ThreadHoldsTests {
    private record OpenFrame(Lease lease, LeaseFrame frame) {}

    @Test
    void leaseFramesCanBeClosedInAnyOrder() throws InterruptedException {
        SplittableRandom random = new SplittableRandom(1);
        List<OpenFrame> open = new ArrayList<>();
        LockOptions noWait = LockOptions.defaults().withWaitAtMost(Duration.ZERO);
        try (var locks = DistributedLockManager.inThisJvm()) {
            for (int step = 0; step < 5_000; step++) {
                if (open.size() < random.nextInt(20)) {
                    // Succeeds only if the lock is free or this thread has entered one of its leases (an open
                    // LeaseFrame)
                    Lease lease = locks.acquire(Resource.of("seat", "" + random.nextInt(5)), noWait);
                    open.add(new OpenFrame(lease, lease.enter()));
                } else if (!open.isEmpty()) {
                    OpenFrame closing = open.remove(random.nextInt(open.size()));
                    closing.frame.close();
                    if (open.stream().noneMatch(other -> other.lease.resource().equals(closing.lease.resource()))) {
                        assertThat(locks.tryAcquire(closing.lease.resource(), noWait))
                                .isEmpty();
                    }
                    closing.lease.close();
                }
                assertThat(locks.current().orElse(null))
                        .isSameAs(open.isEmpty() ? null : open.get(open.size() - 1).lease);
            }
        }
    }
}
