package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.time.Moment;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WarningRateLimiterTests {

    @Test
    void allowsTenWarningsInEachPeriod() {
        AtomicLong nanos = new AtomicLong();
        WarningRateLimiter limiter = new WarningRateLimiter(() -> new Moment(nanos.get(), 0));

        for (int period = 0; period < 2; period++) {
            assertThat(IntStream.range(0, 1_000).filter(attempt -> limiter.tryAcquire()))
                    .hasSize(10);
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(10));
        }
    }
}
