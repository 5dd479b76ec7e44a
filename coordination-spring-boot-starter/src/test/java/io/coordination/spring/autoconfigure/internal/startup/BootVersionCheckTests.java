package io.coordination.spring.autoconfigure.internal.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class BootVersionCheckTests {

    @ParameterizedTest
    @CsvSource({"2.7.18, Spring Boot", "2.1.0.RELEASE, Spring Boot", "3.4.13, Spring Boot", "5.0.0-M1, the starter"})
    void unsupportedVersionIsRejectedWithClearMessage(String version, String componentToUpdate) {
        Throwable failure = catchThrowable(() -> BootVersionCheck.check(version));

        assertThat(new CoordinationFailureAnalyzer().analyze(failure).getDescription())
                .isEqualTo(
                        "coordination-spring-boot-starter needs Spring Boot 3.5 to 4.2, but this application runs on %s, so update %s.",
                        version, componentToUpdate);
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"3.5.0", "3.5.16.vendor-1", "4.0.0", "4.2.1-SNAPSHOT", "", "unknown"})
    void supportedOrUnknownVersionPassesSilently(String version, CapturedOutput output) {
        BootVersionCheck.check(version);

        assertThat(output).doesNotContain("was tested with");
    }

    @Test
    void newerMinorVersionLogsOneLine(CapturedOutput output) {
        BootVersionCheck.check("4.10.0");

        assertThat(output)
                .containsOnlyOnce("was tested with Spring Boot 3.5 to 4.2, and the application runs on 4.10.0");
    }

    @Test
    void checkIsRegisteredAsInitializer() {
        assertThat(new SpringApplication().getInitializers()).hasAtLeastOneElementOfType(BootVersionCheck.class);
    }
}
