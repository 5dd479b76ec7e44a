package io.coordination.spring.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The system time plus an offset that tests can increase. Jumping a day ahead simulates a suspended machine that has
 * lost its leases.
 */
public final class OffsetTimeSource implements TimeSource {

    private final TimeSource systemTime = new SystemTimeSource();
    private final AtomicLong offsetNanos = new AtomicLong();

    @Override
    public Moment now() {
        Moment now = systemTime.now();
        long nanos = offsetNanos.get();
        return new Moment(now.nanos() + nanos, now.micros() + TimeUnit.NANOSECONDS.toMicros(nanos));
    }

    public void expire(Lease lease) {
        offsetNanos.addAndGet(Duration.ofDays(1).toNanos());
        assertThat(lease.state()).isEqualTo(LeaseState.LOST);
    }
}
