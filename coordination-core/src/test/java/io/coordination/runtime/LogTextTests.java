package io.coordination.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogTextTests {

    @ParameterizedTest
    @CsvSource({
        "PT0.093442127S,93 ms",
        "PT0S,0 ms",
        "PT0.0005S,0.5 ms",
        "-PT0.5S,-500 ms",
        "PT90S,1 min 30 s",
        "P366D,366 d"
    })
    void durationHasUnits(Duration duration, String text) {
        assertThat(LogText.of(duration)).isEqualTo(text);
    }

    @Test
    void failureNamesItsInnermostCauseOnce() {
        IOException root = new IOException("OOM command not allowed");

        assertThat(LogText.describe(new IllegalStateException("Error in execution", new RuntimeException(root))))
                .isEqualTo("java.lang.IllegalStateException: Error in execution; caused by " + root);
        assertThat(LogText.describe(new RuntimeException(root))).containsOnlyOnce("OOM");
    }
}
