package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

class LockOptionsTests {

    private static final LockOptions DEFAULTS = LockOptions.defaults();

    @Test
    void eachOptionIsSetIndependently() {
        LockOptions options = DEFAULTS.withLease(Duration.ofSeconds(1))
                .withWaitAtMost(Duration.ofSeconds(2))
                .withRetryInterval(Duration.ofSeconds(3))
                .withMaxRetries(4)
                .withMaximumHold(Duration.ofSeconds(5))
                .withOnLost(OnLost.INTERRUPT)
                .withRenew(false)
                .withMinimumHold(Duration.ofSeconds(4));
        assertThat(options)
                .isEqualTo(new LockOptions(
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(2),
                        Duration.ofSeconds(3),
                        4,
                        Duration.ofSeconds(5),
                        OnLost.INTERRUPT,
                        false,
                        Duration.ofSeconds(4),
                        1,
                        true));
    }

    /** Compares layers of random options with a model in which the most specific layer that sets an option wins. */
    @Test
    void unsetOptionsTakeTheConfiguredValues() {
        List<BiFunction<LockOptions, Integer, LockOptions>> setters = List.of(
                (options, n) -> options.withLease(Duration.ofSeconds(10L * n)),
                (options, n) -> options.withRetryInterval(Duration.ofMillis(100L * n)),
                (options, n) -> options.withMaximumHold(Duration.ofMinutes(10L * n)),
                (options, n) -> options.withMinimumHold(Duration.ofSeconds(n - 1L)),
                (options, n) -> options.withOnLost(n == 1 ? OnLost.REPORT : OnLost.INTERRUPT),
                (options, n) -> options.withRenew(n == 1),
                (options, n) -> options.withFenced(n == 1),
                LockOptions::withPermits);
        Resource stock = Resource.named("stock");
        Random random = new Random(131);
        for (int round = 0; round < 500; round++) {
            // For all locks, for the name, and for the call. The number 1 sets the value that is also the default.
            LockOptions[] layers = {DEFAULTS, DEFAULTS, DEFAULTS};
            LockOptions expected = DEFAULTS;
            for (int layer = 0; layer < layers.length; layer++) {
                for (var setter : setters) {
                    int n = random.nextInt(4);
                    if (n > 0 && random.nextBoolean()) {
                        layers[layer] = setter.apply(layers[layer], n);
                        expected = setter.apply(expected, n);
                    }
                }
            }
            ConfiguredOptions configured = new ConfiguredOptions(layers[0], Map.of("stock", layers[1]), name -> name);

            assertThat(configured.resolve(stock, layers[2])).isEqualTo(expected);
            assertThat(configured.resolve(Resource.named("other"), configured.of(stock)))
                    .isEqualTo(configured.of(stock));
        }
    }

    @Test
    void retriesReplaceOnlyAConfiguredWait() {
        LockOptions configured = DEFAULTS.withWaitAtMost(Duration.ofHours(1)).asConfigured();

        assertThat(DEFAULTS.withMaxRetries(2).orElse(configured).waitAtMost()).isNull();
        assertThat(configured.withMaxRetries(2).waitAtMost()).isNull();
        assertThat(configured
                        .withWaitAtMost(Duration.ofHours(1))
                        .withMaxRetries(2)
                        .waitAtMost())
                .hasHours(1);
        assertThat(configured
                        .withMaxRetries(2)
                        .withWaitAtMost(Duration.ofHours(2))
                        .waitAtMost())
                .hasHours(2);
    }

    @Test
    void waitIsExplicitOrDerivedFromRetries() {
        assertThat(DEFAULTS.waitNanos()).isEqualTo(Duration.ofSeconds(30).toNanos());
        assertThat(DEFAULTS.withMaxRetries(2).waitNanos())
                .isEqualTo(Duration.ofMillis(200).toNanos());
        assertThat(DEFAULTS.withWaitAtMost(Duration.ofNanos(7)).waitNanos()).isEqualTo(7);
        assertThat(DEFAULTS.withMaxRetries(0).waitNanos()).isZero();
    }

    @Test
    void boundaryValuesAreAccepted() {
        Duration minimum = Duration.ofMillis(1);
        Duration maximum = LockOptions.LONGEST;
        assertThat(DEFAULTS.withLease(minimum).withMaximumHold(maximum))
                .extracting(LockOptions::lease, LockOptions::maximumHold)
                .containsExactly(minimum, maximum);
        assertThat(DEFAULTS.withLease(maximum).withRetryInterval(maximum))
                .extracting(LockOptions::lease, LockOptions::retryInterval)
                .containsExactly(maximum, maximum);
        assertThat(DEFAULTS.withWaitAtMost(Duration.ZERO).withMaxRetries(0))
                .extracting(LockOptions::waitAtMost, LockOptions::maxRetries)
                .containsExactly(Duration.ZERO, 0);
    }

    @Test
    void outOfRangeErrorNamesTheOption() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DEFAULTS.withLease(Duration.ofNanos(999_999)))
                .withMessageContaining("lease")
                .withMessageContaining("1 ms");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DEFAULTS.withRetryInterval(Duration.ZERO))
                .withMessageContaining("retryInterval");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DEFAULTS.withMaximumHold(LockOptions.LONGEST.plusNanos(1)))
                .withMessageContaining("maximumHold");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DEFAULTS.withWaitAtMost(LockOptions.LONGEST.plusNanos(1)))
                .withMessageContaining("waitAtMost");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DEFAULTS.withMaxRetries(-1))
                .withMessageContaining("maxRetries");
    }
}
