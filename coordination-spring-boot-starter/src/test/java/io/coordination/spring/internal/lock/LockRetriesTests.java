package io.coordination.spring.internal.lock;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.Resource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LockRetriesTests {

    static class Till {
        @WithLock(name = "till", retryInterval = "10ms", maxRetries = 2)
        public void pay() {}
    }

    /** With either of the configured values, the call would wait longer than the test may take. */
    @Test
    void attributesOverrideTheConfiguredRetries() {
        LockContext.with(Till.class)
                .withPropertyValues(
                        "spring.application.name=shop",
                        "coordination.locks.retry-interval=1m",
                        "coordination.locks.max-retries=100000")
                .run(app -> {
                    try (Lease holder = app.getBean(DistributedLockManager.class)
                            .acquireAsync(Resource.named("till"))
                            .join()) {
                        assertThatThrownBy(app.getBean(Till.class)::pay).isInstanceOf(LockNotAcquiredException.class);
                        holder.ensureHeld();
                    }
                });
    }
}
