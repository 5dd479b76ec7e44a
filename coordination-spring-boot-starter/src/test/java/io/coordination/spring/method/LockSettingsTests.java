package io.coordination.spring.method;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.OnStoreFailure;
import io.coordination.annotation.WhenBusy;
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
    void namedPropertiesOverrideAnnotationAndGlobalSettings() {
        ConfiguredLocks configured = new ConfiguredLocks(
                allSettings(ONE_SECOND),
                Map.of("named", lease(THREE_SECONDS)),
                VariableNames.NONE,
                LockOptions.LONGEST);
        assertThat(configured
                        .resolveSettings("named", allSettings(TWO_SECONDS))
                        .options()
                        .lease())
                .isEqualTo(THREE_SECONDS);
        assertThat(configured
                        .resolveSettings("named", allSettings(TWO_SECONDS))
                        .options()
                        .maximumHold())
                .isEqualTo(TWO_SECONDS);
        assertThat(configured
                        .resolveSettings("other", lease(TWO_SECONDS))
                        .options()
                        .lease())
                .isEqualTo(TWO_SECONDS);
        assertThat(configured
                        .resolveSettings("other", lease(TWO_SECONDS))
                        .options()
                        .maximumHold())
                .isEqualTo(ONE_SECOND);
        assertThat(configured.resolveSettings("other", LockSettings.NONE)).isEqualTo(allSettings(ONE_SECOND));
    }

    @Test
    void retrySettingsOverrideInheritedWaitTimeout() {
        LockSettings withWait =
                LockSettings.of(null, THREE_SECONDS, null, null, null, null, null, null, null, null, null, null);
        LockSettings withRetries = LockSettings.of(null, null, null, 5, null, null, null, null, null, null, null, null);
        LockSettings withInterval =
                LockSettings.of(null, null, ONE_SECOND, null, null, null, null, null, null, null, null, null);
        assertThat(withRetries.orElse(withWait).options().waitAtMost()).isNull();
        assertThat(withInterval.orElse(withWait).options().waitAtMost()).isNull();
        assertThat(LockSettings.NONE.orElse(withWait).options().waitAtMost()).isEqualTo(THREE_SECONDS);
        assertThat(withWait.orElse(withRetries).options().waitAtMost()).isEqualTo(THREE_SECONDS);
    }

    private static LockSettings lease(Duration lease) {
        return LockSettings.of(lease, null, null, null, null, null, null, null, null, null, null, null);
    }

    private static LockSettings allSettings(Duration duration) {
        return LockSettings.of(
                duration,
                duration,
                duration,
                1,
                duration,
                OnLost.INTERRUPT,
                false,
                duration,
                WhenBusy.SKIP,
                OnStoreFailure.SKIP,
                null,
                null);
    }
}
