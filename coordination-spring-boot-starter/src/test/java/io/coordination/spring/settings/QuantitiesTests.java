package io.coordination.spring.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuantitiesTests {

    @ParameterizedTest
    @CsvSource({
        "30s,PT30S",
        "30 s,PT30S",
        "30\u00a0s,PT30S",
        "' 30s ',PT30S",
        "30 Sec,PT30S",
        "1min,PT1M",
        "5 minutes,PT5M",
        "1m30s,PT90S",
        "1h 30 min,PT90M",
        "1.5s,PT1.5S",
        ".5h,PT30M",
        "0.250s,PT0.25S",
        "2 weeks,P14D",
        "0,PT0S",
        "-1s,PT-1S",
        "pt5s,PT5S",
        "250 µs,PT0.00025S"
    })
    void parsesDuration(String text, Duration expected) {
        assertThat(Quantities.parseDuration(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "soon",
                "s",
                "1m30",
                "30s1m",
                "1s1s",
                "1,5s",
                "1.500ms",
                "1 000ms",
                "1.5",
                "00:30",
                "1 month",
                "P1M",
                "-1 s",
                "\"30s\"",
                "30s # half a minute",
                "99999999999999999999 days"
            })
    void rejectsInvalidDurationWithExample(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Quantities.parseDuration(text))
                .withMessage("\"" + text + "\" is not a duration. Write it as 30s, 500ms, 1m30s, 2h or 7d.");
    }

    @Test
    void rejectsDurationWithoutUnit() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Quantities.parseDuration("10 "))
                .withMessageEndingWith("has no unit. Write 10s, or 10ms if you mean milliseconds.");
    }

    @ParameterizedTest
    @CsvSource({"512 bytes,512", "64k,65536", "16 mb,16777216", "16MiB,16777216", "1.5M,1572864", "1Gi,1073741824"})
    void parsesSize(String text, long bytes) {
        assertThat(Quantities.parseSize(text).toBytes()).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"MB", "1,5MB", "1.024KB", "16 megs"})
    void rejectsInvalidSizeWithExample(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Quantities.parseSize(text))
                .withMessageContaining("16MB");
    }

    @ParameterizedTest
    @CsvSource({
        "'10,000',digits only",
        "10.000,digits only",
        "10k,digits only",
        "1e3,digits only",
        "2147483648,maximum is"
    })
    void rejectsInvalidNumberWithAdvice(String text, String advice) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Quantities.parseNumber(text))
                .withMessageContaining(advice);
    }
}
