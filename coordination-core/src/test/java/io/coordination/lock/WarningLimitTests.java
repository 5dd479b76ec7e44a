package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.time.Moment;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WarningLimitTests {

    @Test
    void allowsTenWarningsInEachPeriod() {
        AtomicLong nanos = new AtomicLong();
        WarningLimit limit = new WarningLimit(() -> new Moment(nanos.get(), 0));

        for (int period = 0; period < 2; period++) {
            assertThat(IntStream.range(0, 1_000).filter(lease -> limit.tryAcquire()))
                    .hasSize(10);
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(10));
        }
    }
}
