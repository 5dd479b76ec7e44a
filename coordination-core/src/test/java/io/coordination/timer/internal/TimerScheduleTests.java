package io.coordination.timer.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TimerScheduleTests {

    private static final long NOW = 1_800_000_000_000_000L;
    private static final long NONE = TimerStore.NONE;

    private final TimerSchedule schedule = new TimerSchedule();

    private void read(long first, long next) {
        schedule.beginRead();
        schedule.onRead(new TimerStore.DueTimes(NOW, first, next), 0);
    }

    @Test
    void sleepsUntilTheNextTimerOrTheHeartbeat() {
        read(NOW + 300_000, NOW + 300_000);
        assertThat(schedule.nextDelay(100_000_000)).isEqualTo(Duration.ofMillis(200));
        assertThat(schedule.onSet(NOW + 7_000, 0)).isEqualTo(Duration.ofMillis(7));
        assertThat(schedule.onSet(NOW + 60_000_000, 0)).isNull();

        read(NONE, NONE);
        assertThat(schedule.nextDelay(0)).isNull();
        assertThat(schedule.overdue(0)).isZero();
    }

    @Test
    void lockedTimerIsRetriedAndDoesNotHideTheNext() {
        read(NOW - 1_000_000, NOW + 3_000);
        assertThat(schedule.nextDelay(0)).isEqualTo(Duration.ofMillis(3));

        read(NOW - 1_000_000, NONE);
        assertThat(schedule.nextDelay(0)).isEqualTo(Duration.ofMillis(50));
        assertThat(schedule.overdue(2_000_000_000)).isEqualTo(Duration.ofSeconds(3));
        assertThat(schedule.beginRead()).isEqualTo(NOW - 1_000_000);
    }

    @Test
    void readSkipsFiredTimersButNoneThatIsSetMeanwhile() {
        read(NONE, NONE);
        assertThat(schedule.beginRead()).isEqualTo(NOW);

        assertThat(schedule.onSet(17, 0)).isZero();
        schedule.onRead(new TimerStore.DueTimes(NOW, NONE, NONE), 0);
        assertThat(schedule.beginRead()).isEqualTo(17);

        schedule.restartAtZero();
        schedule.onRead(new TimerStore.DueTimes(NOW, NONE, NONE), 0);
        assertThat(schedule.beginRead()).isZero();
    }
}
