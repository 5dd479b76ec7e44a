package io.coordination.sample.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.instance.Instances;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpHeaders;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.web.MockHttpServletRequest;

/** These requests are refused before any other instance is contacted. The system tests cover a real crash. */
class CrashSwitchTests {

    private final MockEnvironment environment = new MockEnvironment();
    private final MockHttpServletRequest request = new MockHttpServletRequest();

    @Test
    void refusesCrashInSharedJvm() {
        environment.setProperty("box-office.allow-crash", "true");

        assertThat(refusalMessage()).startsWith("All instances share one JVM");
    }

    @Test
    void crashesAreOffByDefault() {
        environment.setActiveProfiles("one-instance");

        assertThat(refusalMessage()).endsWith("Start it with --box-office.allow-crash=true.");
    }

    @Test
    void refusesRemoteRequest() {
        allowCrashes();
        request.setRemoteAddr("192.0.2.1");

        assertThat(refusalMessage()).startsWith("A crash must be requested on the machine of the box office");
    }

    @Test
    void refusesCrossSiteRequest() {
        allowCrashes();
        request.addHeader(HttpHeaders.ORIGIN, "https://example.org");

        assertThat(refusalMessage()).contains("not by another site");
    }

    private void allowCrashes() {
        environment.setActiveProfiles("one-instance");
        environment.setProperty("box-office.allow-crash", "true");
    }

    private String refusalMessage() {
        var instances = new Instances("box-a", Map.of("box-a", URI.create("http://localhost")), Duration.ZERO);
        return new CrashSwitch(instances, null, environment)
                .refusalReason(request)
                .orElseThrow();
    }
}
