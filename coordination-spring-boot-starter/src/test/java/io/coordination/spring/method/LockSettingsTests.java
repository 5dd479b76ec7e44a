package io.coordination.spring.method;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.OnStoreFailure;
import io.coordination.annotation.WhenBusy;
import io.coordination.job.HoldLimits;
import io.coordination.lock.LockOptions;
import io.coordination.lock.OnLost;
import io.coordination.spring.settings.VariableNames;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LockSettingsTests {

    private static final Duration ONE_SECOND = Duration.ofSeconds(1);
    private static final Duration TWO_SECONDS = Duration.ofSeconds(2);
    private static final Duration THREE_SECONDS = Duration.ofSeconds(3);

    @Test
    void tenMinutesEndARunUnlessTheyAreOnlyTheDefault() {
        LockOptions options = LockOptions.defaults();
        Duration tenMinutes = options.maximumHold();
        LockSettings hold = new LockSettings(null, null, null, null, tenMinutes, null, null, null, null, null);
        ConfiguredLocks byName = new ConfiguredLocks(hold, Map.of("named", hold));
        ConfiguredLocks forJobs = new ConfiguredLocks(hold, Map.of(), VariableNames.NONE, tenMinutes);
        HoldLimits ending = new HoldLimits(Duration.ZERO, tenMinutes, true);

        assertThat(byName.jobLimits("annotated", hold, options)).isEqualTo(ending);
        assertThat(byName.jobLimits("named")).isEqualTo(ending);
        assertThat(forJobs.jobLimits("other")).isEqualTo(ending);
        assertThat(byName.jobLimits(
                        "other", LockSettings.NONE, options.withRenew(false).withLease(tenMinutes)))
                .isEqualTo(ending);
        assertThat(byName.jobLimits("other")).isEqualTo(new HoldLimits(Duration.ZERO, tenMinutes, false));
    }

    @Test
    void unsetValuesUseTheDefaults() {
        assertThat(LockSettings.NONE.withDefaults(LockOptions.defaults())).isEqualTo(LockOptions.defaults());
    }

    @Test
    void namedPropertiesOverrideAnnotationAndGlobalSettings() {
        ConfiguredLocks configured =
                new ConfiguredLocks(allSettings(ONE_SECOND), Map.of("named", lease(THREE_SECONDS)));
        assertThat(configured.resolveSettings("named", allSettings(TWO_SECONDS)).lease())
                .isEqualTo(THREE_SECONDS);
        assertThat(configured.resolveSettings("named", allSettings(TWO_SECONDS)).maximumHold())
                .isEqualTo(TWO_SECONDS);
        assertThat(configured.resolveSettings("other", lease(TWO_SECONDS)).lease())
                .isEqualTo(TWO_SECONDS);
        assertThat(configured.resolveSettings("other", lease(TWO_SECONDS)).maximumHold())
                .isEqualTo(ONE_SECOND);
        assertThat(configured.resolveSettings("other", LockSettings.NONE)).isEqualTo(allSettings(ONE_SECOND));
    }

    @Test
    void retrySettingsOverrideInheritedWaitTimeout() {
        LockSettings withWait = new LockSettings(null, THREE_SECONDS, null, null, null, null, null, null, null, null);
        LockSettings withRetries = new LockSettings(null, null, null, 5, null, null, null, null, null, null);
        LockSettings withInterval = new LockSettings(null, null, ONE_SECOND, null, null, null, null, null, null, null);
        assertThat(withRetries.withDefaults(withWait).waitAtMost()).isNull();
        assertThat(withInterval.withDefaults(withWait).waitAtMost()).isNull();
        assertThat(LockSettings.NONE.withDefaults(withWait).waitAtMost()).isEqualTo(THREE_SECONDS);
        assertThat(withWait.withDefaults(withRetries).waitAtMost()).isEqualTo(THREE_SECONDS);
        assertThat(withRetries
                        .withDefaults(LockOptions.defaults().withWaitAtMost(THREE_SECONDS))
                        .waitAtMost())
                .isNull();
    }

    private static LockSettings lease(Duration lease) {
        return new LockSettings(lease, null, null, null, null, null, null, null, null, null);
    }

    private static LockSettings allSettings(Duration duration) {
        return new LockSettings(
                duration,
                duration,
                duration,
                1,
                duration,
                OnLost.INTERRUPT,
                false,
                duration,
                WhenBusy.SKIP,
                OnStoreFailure.SKIP);
    }
}
