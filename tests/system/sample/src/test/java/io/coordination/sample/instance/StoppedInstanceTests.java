package io.coordination.sample.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.BoxOfficeCluster;
import io.coordination.sample.BoxOfficeTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import tools.jackson.databind.JsonNode;

/** With one of three instances stopped, the other two are still a majority. */
@BoxOfficeTest
@TestPropertySource(properties = "spring.datasource.url=jdbc:h2:mem:one-instance-stops;DB_CLOSE_DELAY=-1")
@DirtiesContext
class StoppedInstanceTests {

    @Autowired
    BoxOfficeCluster cluster;

    @BeforeEach
    void stopOneInstance() {
        cluster.stop("box-c");
    }

    @Test
    void remainingInstancesSellEverySeatOnce() {
        JsonNode result = cluster.http("box-b")
                .post()
                .uri("/api/rush?locked=true&buyers=32&seats=10")
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody(JsonNode.class)
                .returnResult()
                .getResponseBody();

        assertThat(result.path("soldBy").propertyNames()).containsExactly("box-a", "box-b");
        assertThat(result.path("seatsSoldTwice").asInt()).isZero();
        assertThat(result.path("tickets").asInt()).isEqualTo(10);
        assertThat(result.path("failures").asInt()).isZero();
    }

    @Test
    void stoppedInstanceIsReportedAsNotReady() {
        JsonNode stopped = cluster.get("box-a", "/api/instances").path(2);

        assertThat(stopped.path("name").asString()).isEqualTo("box-c");
        assertThat(stopped.path("ready").asBoolean()).isFalse();
        assertThat(stopped.path("report").isNull()).isTrue();
    }
}
