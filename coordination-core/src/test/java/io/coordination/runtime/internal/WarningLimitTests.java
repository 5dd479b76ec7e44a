package io.coordination.runtime.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WarningLimitTests {

    private final WarningLimit limit = new WarningLimit();

    @Test
    void warningPassesOnceUntilItIsReset() {
        assertThat(List.of(limit.reset(), limit.once(), limit.once(), limit.reset(), limit.once()))
                .containsExactly(false, true, false, true, true);
    }

    @Test
    void keysAreBounded() {
        assertThat(IntStream.range(0, 4_000).filter(call -> limit.once(call / 2)))
                .hasSize(1_000);
    }

    @Test
    void warningPassesOnceInEachInterval() {
        assertThat(IntStream.range(-5, 20).filter(now -> limit.every(Duration.ofNanos(10), now)))
                .containsExactly(-5, 5, 15);
    }

    @Test
    void burstHasTenWarningsInEachPeriod() {
        WarningLimit burst = new WarningLimit();
        for (long seconds : new long[] {0, 10}) {
            assertThat(IntStream.range(0, 1_000).filter(attempt -> burst.inBurst(seconds * 1_000_000_000)))
                    .hasSize(10);
        }
    }
}
