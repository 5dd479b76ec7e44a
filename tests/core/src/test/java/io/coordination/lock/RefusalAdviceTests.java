package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RefusalAdviceTests {

    private static final Resource ORDER = Resource.of("order", "7");

    @Test
    void secondAcquisitionOnOneThreadIsExplained() throws InterruptedException {
        try (DistributedLockManager locks = new LockManagerBuilder().build();
                Lease first = locks.acquire(ORDER)) {
            assertThatThrownBy(() -> locks.acquire(
                            first.resource(), LockOptions.defaults().withWaitAtMost(Duration.ofMillis(1))))
                    .hasMessageContainingAll("held by " + first.holder(), "This thread has acquired it before")
                    .hasMessageNotContaining("wait-at-most");
        }
    }

    @Test
    void refusalRepeatsTheReasonOfTheStore() {
        Refusal refusal =
                Refusal.storeUnavailable(new IllegalStateException("Error in execution", new IOException("OOM")));

        assertThat(refusal.toMessage(ORDER, Duration.ZERO)).contains("OOM").doesNotContain("did not answer");
    }
}
