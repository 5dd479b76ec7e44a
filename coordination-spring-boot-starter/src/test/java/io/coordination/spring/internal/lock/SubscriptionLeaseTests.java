package io.coordination.spring.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockSet;
import io.coordination.lock.Resource;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import reactor.util.context.Context;

class SubscriptionLeaseTests {

    private static final Resource FEED = Resource.named("feed");

    @Test
    void leaseGrantedAfterSubscriptionEndsIsReleased() {
        try (DistributedLockManager locks = DistributedLockManager.inThisJvm()) {
            AtomicReference<Lease> emitted = new AtomicReference<>();
            SubscriptionLease lease = new SubscriptionLease();
            lease.end();
            lease.acquire(LockSet.of(FEED, LockOptions.defaults()), locks, Context.empty())
                    .subscribe(emitted::set);
            assertThat(emitted).hasNullValue();
            assertThat(locks.locks()).isEmpty();
        }
    }
}
