package io.coordination.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class IsoTextTests {

    @Test
    void jackson2WritesIsoTextWithoutJavaTimeModule() throws Exception {
        ConnectionRow row = new ConnectionRow("a", "printer", "up", 1, Duration.ofMillis(1_500), false);

        assertThat(new ObjectMapper().writeValueAsString(row)).contains("\"age\":\"PT1.5S\"");
    }
}
