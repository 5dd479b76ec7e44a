package io.coordination.sample.sale;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.BoxOfficeTest;
import io.coordination.sample.show.ShowRepository;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.client.RestTestClient;

@BoxOfficeTest
class LockMetersTests {

    @Autowired
    RestTestClient http;

    @Autowired
    ShowRepository shows;

    @Test
    void purchaseCountsAsLockAcquisition() {
        long seatId = shows.create("Premiere", 1).seats().get(0).id();
        double before = acquisitionCount();

        http.post()
                .uri("/api/seats/{id}/purchase?buyer=ada", seatId)
                .exchange()
                .expectStatus()
                .isOk();

        assertThat(acquisitionCount()).isGreaterThanOrEqualTo(before + 1);
    }

    private double acquisitionCount() {
        return http
                .get()
                .uri("/actuator/metrics/coordination.lock.acquire?tag=name:seat&tag=outcome:acquired")
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody(Meter.class)
                .returnResult()
                .getResponseBody()
                .measurements()
                .stream()
                .filter(measurement -> measurement.statistic().equals("COUNT"))
                .findFirst()
                .orElseThrow()
                .value();
    }

    private record Meter(String name, List<Measurement> measurements) {}

    private record Measurement(String statistic, double value) {}
}
