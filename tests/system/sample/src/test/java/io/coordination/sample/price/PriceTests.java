package io.coordination.sample.price;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.sample.BoxOfficeCluster;
import io.coordination.sample.BoxOfficeTest;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@BoxOfficeTest
class PriceTests {

    private static final String PROGRAMME = "/api/prices/programme";

    @Autowired
    BoxOfficeCluster cluster;

    @Test
    void cachedPriceFollowsAChangeOnAnotherInstance() {
        int before = priceOnFirstInstance();

        cluster.http("box-b")
                .put()
                .uri(PROGRAMME + "?cents=" + (before + 100))
                .exchange()
                .expectStatus()
                .isOk();

        await().atMost(Duration.ofMinutes(1)).until(() -> priceOnFirstInstance() == before + 100);
        assertThat(cluster.get("box-a", "/actuator/metrics/coordination.cache.evictions?tag=direction:received")
                        .at("/measurements/0/value")
                        .asDouble())
                .isOne();
    }

    private int priceOnFirstInstance() {
        return cluster.get("box-a", PROGRAMME).path("cents").asInt();
    }
}
