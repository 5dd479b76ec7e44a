package io.coordination.sample.sale;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.BoxOfficeTest;
import io.coordination.sample.show.Seat;
import io.coordination.sample.show.SeatStatus;
import io.coordination.sample.show.Show;
import io.coordination.sample.show.ShowRepository;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpStatus;
import org.springframework.test.web.servlet.client.RestTestClient;

@BoxOfficeTest
class SaleTests {

    @Autowired
    RestTestClient http;

    @Autowired
    ShowRepository shows;

    Show show;
    long seat;

    @BeforeEach
    void createShow() {
        show = shows.create("Matinee", 14);
        seat = show.seats().get(0).id();
    }

    @Test
    void seatIsSoldOnce() {
        buy(seat, "ada").expectStatus().isOk();

        buy(seat, "bob")
                .expectStatus()
                .isEqualTo(HttpStatus.CONFLICT)
                .expectBody()
                .jsonPath("$.detail")
                .isEqualTo("Seat A1 is sold.");
        assertThat(currentSeat().status()).isEqualTo(SeatStatus.SOLD);
        assertThat(currentSeat().sales()).isOne();
    }

    @Test
    void reservedSeatIsSoldOnlyToItsBuyer() {
        reserve("ada").expectStatus().isOk();
        assertThat(currentSeat().status()).isEqualTo(SeatStatus.RESERVED);

        buy(seat, "bob")
                .expectStatus()
                .isEqualTo(HttpStatus.CONFLICT)
                .expectBody()
                .jsonPath("$.detail")
                .isEqualTo("Seat A1 is reserved for another buyer.");

        buy(seat, "ada").expectStatus().isOk();
        assertThat(currentSeat().status()).isEqualTo(SeatStatus.SOLD);
    }

    @Test
    void onlyTheBuyerCanCancelAReservation() {
        reserve("ada").expectStatus().isOk();

        release("bob").expectStatus().isEqualTo(HttpStatus.CONFLICT);
        assertThat(currentSeat().status()).isEqualTo(SeatStatus.RESERVED);

        release("ada").expectStatus().isOk();
        assertThat(currentSeat().status()).isEqualTo(SeatStatus.FREE);
    }

    @Test
    void unknownSeatIsNotFound() {
        buy(-1, "ada")
                .expectStatus()
                .isNotFound()
                .expectBody()
                .jsonPath("$.detail")
                .isEqualTo("There is no seat -1.");
    }

    @Test
    void rejectsInvalidBuyerName() {
        buy(seat, " ").expectStatus().isBadRequest();
        buy(seat, "a".repeat(61)).expectStatus().isBadRequest();
        assertThat(currentSeat().status()).isEqualTo(SeatStatus.FREE);
    }

    @Test
    void rowHasTwelveSeats() {
        assertThat(show.seats().get(12)).extracting(Seat::row, Seat::number).containsExactly("B", 1);
    }

    private Seat currentSeat() {
        return shows.find(show.id()).orElseThrow().seats().get(0);
    }

    private RestTestClient.ResponseSpec buy(long seatId, String buyer) {
        return http.post()
                .uri("/api/seats/{id}/purchase?buyer={buyer}", seatId, buyer)
                .exchange();
    }

    private RestTestClient.ResponseSpec reserve(String buyer) {
        return http.post()
                .uri("/api/seats/{id}/reservation?buyer={buyer}", seat, buyer)
                .exchange();
    }

    private RestTestClient.ResponseSpec release(String buyer) {
        return http.delete()
                .uri("/api/seats/{id}/reservation?buyer={buyer}", seat, buyer)
                .exchange();
    }
}
