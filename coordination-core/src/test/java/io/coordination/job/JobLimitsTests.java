package io.coordination.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.coordination.job.Schedule.FixedDelay;
import io.coordination.job.Schedule.FixedRate;
import io.coordination.runtime.LogText;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobLimitsTests {

    private static final JobSettings DEFAULTS = JobSettings.of(Duration.ofSeconds(30));

    @Test
    void retriesAndCatchUpAreOffByDefault() {
        assertThat(DEFAULTS.retriesAfterCrash()).isZero();
        assertThat(DEFAULTS.catchUp()).isZero();
    }

    @Test
    void changingOneSettingPreservesTheOthers() {
        assertThat(DEFAULTS.withRetriesAfterCrash(100).withCatchUp(1_000).withWaitsForLock(true))
                .isEqualTo(new JobSettings(Duration.ofSeconds(30), 100, 1_000, true, false));
        assertThat(DEFAULTS.withFiresWithoutStore(true).withCatchUp(2).withRetriesAfterCrash(1))
                .isEqualTo(new JobSettings(Duration.ofSeconds(30), 1, 2, false, true));
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 101})
    void retriesOutOfRangeAreRejected(int retries) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DEFAULTS.withRetriesAfterCrash(retries))
                .withMessage("retriesAfterCrash must be from 0 to 100, but was %d.", retries);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1_001})
    void catchUpOutOfRangeIsRejected(int ticks) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DEFAULTS.withCatchUp(ticks))
                .withMessage("catchUp must be from 0 to 1000, but was %d.", ticks);
    }

    @Test
    void shortLeaseIsRaisedToOneSecond() {
        assertThat(JobSettings.of(Duration.ofMillis(999)).lease()).isEqualTo(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT0.001S", "P365D"})
    void intervalFromOneMillisecondToOneYearIsAccepted(Duration interval) {
        assertThat(new FixedRate(interval).period()).isEqualTo(interval);
        assertThat(new FixedDelay(interval).delay()).isEqualTo(interval);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-PT1S", "PT0S", "PT0.000999S", "P365DT0.001S", "P999999999999D"})
    void intervalOutOfRangeIsRejected(Duration interval) {
        assertThat(Schedule.accepts(interval)).isFalse();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new FixedRate(interval))
                .withMessage("The period of a job must be from 1 ms to 365 days, but was %s.", LogText.of(interval));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new FixedDelay(interval))
                .withMessageStartingWith("The delay of a job must be");
    }

    /** The stored id of a schedule is derived from its text, so a different text would restart all schedules. */
    @Test
    void scheduleTextUsesWholeMilliseconds() {
        assertThat(new FixedRate(Duration.ofNanos(1_500_900_000)).text()).isEqualTo("fixedRate PT1.5S");
        assertThat(new FixedDelay(Duration.ofMinutes(90)).text()).isEqualTo("fixedDelay PT1H30M");
    }
}
