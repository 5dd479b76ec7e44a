package io.coordination.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.coordination.runtime.LogText;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerGroupTests {

    @Test
    void fingerprintMatchesVersion1() {
        PeerGroup group =
                new PeerGroup(List.of("box-c", "box-a", "box-b"), Duration.ofSeconds(10), Duration.ofSeconds(1), true);
        assertThat(group.fingerprint())
                .as("Instances of two releases cannot share locks if their fingerprints differ.")
                .isEqualTo(0x5b45_4fcb_8d5a_c0afL);
    }

    @Test
    void durationsMustBePositiveAndAtMostOneDay() {
        for (Duration invalid : List.of(
                Duration.ZERO,
                Duration.ofSeconds(-1),
                Duration.ofDays(1).plusNanos(1),
                Duration.ofSeconds(Long.MAX_VALUE))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new PeerGroup(List.of("a"), invalid, Duration.ofSeconds(1), true))
                    .withMessageContaining("longestGrant")
                    .withMessageContaining(LogText.of(invalid));
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new PeerGroup(List.of("a"), Duration.ofSeconds(1), invalid, true))
                    .withMessageContaining("maxClockDifference");
        }
    }
}
