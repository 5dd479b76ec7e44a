package io.coordination.sample.purchase;

import static io.coordination.sample.purchase.Fault.CARD_DECLINED;
import static io.coordination.sample.purchase.Fault.CRASH_AFTER_CHARGE;
import static io.coordination.sample.purchase.Fault.NONE;
import static io.coordination.sample.purchase.Fault.OUT_OF_PAPER;
import static io.coordination.sample.purchase.Fault.SLOW_PAYMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.BoxOfficeCluster;
import io.coordination.sample.BoxOfficeTest;
import io.coordination.sample.show.Seat;
import io.coordination.sample.show.SeatStatus;
import io.coordination.sample.show.Show;
import io.coordination.sample.show.ShowRepository;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpStatus;
import org.springframework.test.web.servlet.client.EntityExchangeResult;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;

@BoxOfficeTest
class PurchaseTests {

    @Autowired
    RestTestClient http;

    @Autowired
    ShowRepository shows;

    @Autowired
    BoxOfficeCluster cluster;

    Show show;
    long seatId;

    @BeforeEach
    void createShow() {
        show = shows.create("Matinee", 2);
        seatId = show.seats().get(0).id();
    }

    @Test
    void purchaseReservesSeatChargesCardAndIssuesTicket() {
        var response = buy("ada", NONE);

        assertThat(response.getStatus()).isEqualTo(HttpStatus.OK);
        assertThat(timeline(response))
                .containsExactly(
                        "RAN seat reserved", "RAN 45 € charged", "RAN ticket issued", "RESPONDED the seat is yours");
        assertThat(currentSeat().status()).isEqualTo(SeatStatus.SOLD);
        assertThat(books()).isEqualTo(new Books(1, 1, 0, 4500, 4500));
    }

    @Test
    void declinedCardLeavesTheSeatFree() {
        var response = buy("ada", CARD_DECLINED);

        assertThat(response.getStatus()).isEqualTo(HttpStatus.PAYMENT_REQUIRED);
        assertThat(detail(response)).startsWith("The card was declined.");
        assertThat(timeline(response))
                .containsExactly("RAN seat reserved", "UNDONE seat free again", "RESPONDED " + detail(response));
        assertThat(currentSeat().status()).isEqualTo(SeatStatus.FREE);
        assertThat(books()).isEqualTo(new Books(0, 0, 0, 0, 4500));
    }

    @Test
    void printFailureIsRefundedBeforeTheResponse() {
        var response = buy("ada", OUT_OF_PAPER);

        assertThat(response.getStatus()).isEqualTo(HttpStatus.SERVICE_UNAVAILABLE);
        assertThat(detail(response)).startsWith("The printer is out of paper.");
        assertThat(timeline(response))
                .containsExactly(
                        "RAN seat reserved",
                        "RAN 45 € charged",
                        "UNDONE 45 € refunded",
                        "UNDONE seat free again",
                        "RESPONDED " + detail(response));
        assertThat(currentSeat().status()).isEqualTo(SeatStatus.FREE);
        assertThat(books()).isEqualTo(new Books(0, 1, 1, 0, 4500));
    }

    @Test
    void nextBuyerWaitsForRollbackAfterTimeout() {
        var timedOut = buy("ada", SLOW_PAYMENT);

        assertThat(timedOut.getStatus()).isEqualTo(HttpStatus.GATEWAY_TIMEOUT);
        assertThat(detail(timedOut)).startsWith("The purchase timed out.");
        assertThat(buy("bob", NONE).getStatus()).isEqualTo(HttpStatus.OK);
        assertThat(timeline(timedOut))
                .containsExactly(
                        "RAN seat reserved",
                        "RESPONDED " + detail(timedOut),
                        "RAN 45 € charged",
                        "UNDONE 45 € refunded",
                        "UNDONE seat free again");
        assertThat(currentSeat().status()).isEqualTo(SeatStatus.SOLD);
        assertThat(books()).isEqualTo(new Books(1, 2, 1, 4500, 4500));
    }

    @Test
    void earlierReservationSurvivesFailedPurchase() {
        reserve("ada");

        var response = buy("ada", CARD_DECLINED);

        assertThat(timeline(response)).containsExactly("RAN seat reserved", "RESPONDED " + detail(response));
        assertThat(currentSeat().status()).isEqualTo(SeatStatus.RESERVED);
        assertThat(buy("ada", NONE).getStatus()).isEqualTo(HttpStatus.OK);
    }

    @Test
    void refusedPurchaseKeepsOtherReservation() {
        reserve("ada");

        assertThat(buy("bob", NONE).getStatus()).isEqualTo(HttpStatus.CONFLICT);

        assertThat(currentSeat().status()).isEqualTo(SeatStatus.RESERVED);
        assertThat(books()).isEqualTo(new Books(0, 0, 0, 0, 4500));
    }

    @Test
    void retryOnAnotherInstanceIsIdempotent() {
        var first = buyWithKey("box-a", "ada", NONE);
        var second = buyWithKey("box-b", "ada", NONE);

        assertThat(second.getStatus()).isEqualTo(HttpStatus.OK);
        assertThat(second.getResponseBody()).isEqualTo(first.getResponseBody());
        assertThat(books()).isEqualTo(new Books(1, 1, 0, 4500, 4500));
    }

    @Test
    void rejectsKeyOfAnotherPurchase() {
        buyWithKey("box-a", "ada", NONE);

        var response = buyWithKey("box-b", "bob", NONE);

        assertThat(response.getStatus().value()).isEqualTo(422);
        assertThat(detail(response)).startsWith("This Idempotency-Key belongs to another purchase.");
        assertThat(books()).isEqualTo(new Books(1, 1, 0, 4500, 4500));
    }

    @Test
    void keyCanBeReusedAfterRollback() {
        buyWithKey("box-a", "ada", OUT_OF_PAPER);

        assertThat(buyWithKey("box-b", "ada", NONE).getStatus()).isEqualTo(HttpStatus.OK);

        assertThat(books()).isEqualTo(new Books(1, 2, 1, 4500, 4500));
    }

    @Test
    void rejectsKeyWithInvalidCharacters() {
        http.post()
                .uri("/api/seats/{id}/purchase?buyer=ada", seatId)
                .header("Idempotency-Key", "a/b")
                .exchange()
                .expectStatus()
                .isBadRequest();
    }

    @Test
    void refusesCrashInSharedJvm() {
        var response = buy("ada", CRASH_AFTER_CHARGE);

        assertThat(response.getStatus()).isEqualTo(HttpStatus.FORBIDDEN);
        assertThat(detail(response)).startsWith("All instances share one JVM");
        assertThat(books()).isEqualTo(new Books(0, 0, 0, 0, 4500));
    }

    @Test
    void rejectsUnknownFault() {
        http.post()
                .uri("/api/seats/{id}/purchase?buyer=ada&fault=EARTHQUAKE", seatId)
                .exchange()
                .expectStatus()
                .isBadRequest();
    }

    @Test
    void unknownPurchaseIsNotFound() {
        http.get().uri("/api/purchases/none").exchange().expectStatus().isNotFound();
    }

    private EntityExchangeResult<JsonNode> buy(String buyer, Fault fault) {
        return http.post()
                .uri("/api/seats/{id}/purchase?buyer={buyer}&fault={fault}", seatId, buyer, fault)
                .exchange()
                .expectBody(JsonNode.class)
                .returnResult();
    }

    private EntityExchangeResult<JsonNode> buyWithKey(String nodeId, String buyer, Fault fault) {
        return cluster.http(nodeId)
                .post()
                .uri("/api/seats/{id}/purchase?buyer={buyer}&fault={fault}", seatId, buyer, fault)
                .header("Idempotency-Key", "key-of-seat-" + seatId)
                .exchange()
                .expectBody(JsonNode.class)
                .returnResult();
    }

    private void reserve(String buyer) {
        http.post()
                .uri("/api/seats/{id}/reservation?buyer={buyer}", seatId, buyer)
                .exchange()
                .expectStatus()
                .isOk();
    }

    private static String detail(EntityExchangeResult<JsonNode> response) {
        return response.getResponseBody().path("detail").asString();
    }

    private List<String> timeline(EntityExchangeResult<JsonNode> purchase) {
        return fetchPurchase(purchase)
                .path("entries")
                .valueStream()
                .map(entry ->
                        entry.path("kind").asString() + " " + entry.path("text").asString())
                .toList();
    }

    private JsonNode fetchPurchase(EntityExchangeResult<JsonNode> purchase) {
        return http.get()
                .uri(purchase.getResponseHeaders().getLocation().toString())
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody(JsonNode.class)
                .returnResult()
                .getResponseBody();
    }

    private Seat currentSeat() {
        return shows.find(show.id()).orElseThrow().seats().get(0);
    }

    private Books books() {
        return http.get()
                .uri("/api/shows/{id}/books", show.id())
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody(Books.class)
                .returnResult()
                .getResponseBody();
    }
}
