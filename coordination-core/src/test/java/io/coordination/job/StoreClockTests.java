package io.coordination.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.time.Moment;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreClockTests {

    private static final long NANOS_PER_MILLI = 1_000_000;

    /** The store's time when the monotonic clock was zero. */
    private static final Instant ORIGIN = Instant.parse("2026-01-01T00:00:00Z");

    private final StoreClock clock = new StoreClock(new Moment(0, ORIGIN.toEpochMilli() * 1_000));

    @Test
    void followsWallClockUntilStoreResponds() {
        StoreClock freshClock = new StoreClock(new Moment(7 * NANOS_PER_MILLI, 5_000_900));

        assertThat(freshClock.at(9 * NANOS_PER_MILLI))
                .isEqualTo(new ClockReading(9 * NANOS_PER_MILLI, Instant.ofEpochMilli(5_002)));
    }

    @ParameterizedTest
    @ValueSource(longs = {-600_000, -1, 1, 600_000})
    void firstResponseReplacesWallClock(long difference) {
        simulateResponse(100, 105 + difference, 110);

        assertThat(millisAt(200)).isEqualTo(195 + difference);
    }

    @Test
    void slowResponseDoesNotDelayTheClock() {
        simulateResponse(100, 101, 102);
        simulateResponse(200, 201, 5_000);

        assertThat(millisAt(6_000)).isEqualTo(5_999);
    }

    @Test
    void slowResponseDoesNotDelayClockThatDriftedAhead() {
        simulateResponse(100, 101, 102);
        simulateResponse(300_000, 299_990, 305_000);

        assertThat(millisAt(306_000)).isBetween(305_900L, 305_990L);
    }

    @Test
    void fastResponseImprovesTheEstimate() {
        simulateResponse(100, 101, 5_000);
        simulateResponse(6_000, 6_001, 6_002);

        assertThat(millisAt(7_000)).isEqualTo(6_999);
    }

    @ParameterizedTest
    @ValueSource(longs = {-3_600_000, 3_600_000})
    void followsJumpOfStoreClock(long jumpMillis) {
        simulateResponse(100, 101, 102);
        simulateResponse(200, 201 + jumpMillis, 202);

        assertThat(millisAt(300)).isBetween(299 + jumpMillis, 301 + jumpMillis);
    }

    @Test
    void estimateIsMonotonicAndNeverAheadWithoutDrift() {
        Random random = new Random(1);
        long now = 0;
        long lag = Long.MAX_VALUE;
        for (int i = 0; i < 1_000; i++) {
            long sentAt = now + random.nextInt(10_000);
            long readAt = sentAt + random.nextInt(2_000);
            now = readAt + random.nextInt(2_000);
            simulateResponse(sentAt, readAt, now);
            lag = Math.min(lag, now - readAt);

            assertThat(millisAt(now)).isEqualTo(now - lag);
        }
    }

    @Test
    void shiftPersistsAcrossResponses() {
        clock.setShift(Duration.ofDays(1));
        simulateResponse(100, 100, 100);

        assertThat(millisAt(100)).isEqualTo(86_400_100);
    }

    private void simulateResponse(long sentAt, long storeTime, long receivedAt) {
        clock.update(ORIGIN.plusMillis(storeTime), sentAt * NANOS_PER_MILLI, receivedAt * NANOS_PER_MILLI);
    }

    private long millisAt(long millis) {
        return Duration.between(ORIGIN, clock.at(millis * NANOS_PER_MILLI).time())
                .toMillis();
    }
}
