package io.coordination.sample.sale;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Resource;
import io.coordination.sample.BoxOfficeTest;
import io.coordination.sample.show.SeatStatus;
import io.coordination.sample.show.ShowRepository;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpStatus;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.transaction.support.TransactionTemplate;

@BoxOfficeTest
class FencingTests {

    @Autowired
    RestTestClient http;

    @Autowired
    ShowRepository shows;

    @Autowired
    JdbcFencingGuard fencingGuard;

    @Autowired
    TransactionTemplate transaction;

    @Test
    void databaseRejectsStaleToken() {
        var show = shows.create("Late night", 1);
        long seatId = show.seats().get(0).id();
        var newerToken = new FencingToken(Long.MAX_VALUE);
        transaction.executeWithoutResult(
                status -> fencingGuard.check(Resource.of("seat", Long.toString(seatId)), newerToken));

        http.post()
                .uri("/api/seats/{id}/purchase?buyer=ada", seatId)
                .exchange()
                .expectStatus()
                .isEqualTo(HttpStatus.CONFLICT)
                .expectBody()
                .jsonPath("$.detail")
                .value(detail -> assertThat(detail.toString()).contains("a later holder of the lease has written"));

        assertThat(shows.find(show.id()).orElseThrow().seats()).singleElement().satisfies(currentSeat -> {
            assertThat(currentSeat.status()).isEqualTo(SeatStatus.FREE);
            assertThat(currentSeat.sales()).isZero();
        });
    }
}
