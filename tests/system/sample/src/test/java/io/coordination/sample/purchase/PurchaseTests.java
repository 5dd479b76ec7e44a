package io.coordination.sample.purchase;

import static io.coordination.sample.purchase.Trouble.CARD_DECLINED;
import static io.coordination.sample.purchase.Trouble.CRASH_AFTER_CHARGE;
import static io.coordination.sample.purchase.Trouble.NONE;
import static io.coordination.sample.purchase.Trouble.OUT_OF_PAPER;
import static io.coordination.sample.purchase.Trouble.SLOW_PAYMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.BoxOfficeTest;
import io.coordination.sample.Trio;
import io.coordination.sample.show.Seat;
import io.coordination.sample.show.SeatStatus;
import io.coordination.sample.show.Show;
import io.coordination.sample.show.Shows;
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
    Shows shows;

    @Autowired
    Trio trio;

    Show show;
    long seat;

    @BeforeEach
    void openAShow() {
        show = shows.open("Matinee", 2);
        seat = show.seats().get(0).id();
    }

    @Test
    void aSeatIsReservedThenPaidForThenItsTicketIsIssued() {
        var answer = buy("ada", NONE);

        assertThat(answer.getStatus()).isEqualTo(HttpStatus.OK);
        assertThat(story(answer))
                .containsExactly(
                        "RAN seat reserved", "RAN 45 € charged", "RAN ticket issued", "TOLD the seat is yours");
        assertThat(seatNow().status()).isEqualTo(SeatStatus.SOLD);
        assertThat(books()).isEqualTo(new Books(1, 1, 0, 4500, 4500));
    }

    @Test
    void aDeclinedCardLeavesTheSeatFree() {
        var answer = buy("ada", CARD_DECLINED);

        assertThat(answer.getStatus()).isEqualTo(HttpStatus.PAYMENT_REQUIRED);
        assertThat(told(answer)).startsWith("The card was declined.");
        assertThat(story(answer))
                .containsExactly("RAN seat reserved", "UNDONE seat free again", "TOLD " + told(answer));
        assertThat(seatNow().status()).isEqualTo(SeatStatus.FREE);
        assertThat(books()).isEqualTo(new Books(0, 0, 0, 0, 4500));
    }

    @Test
    void aTicketThatCannotBePrintedIsPaidBackBeforeTheBuyerIsTold() {
        var answer = buy("ada", OUT_OF_PAPER);

        assertThat(answer.getStatus()).isEqualTo(HttpStatus.SERVICE_UNAVAILABLE);
        assertThat(told(answer)).startsWith("The printer is out of paper.");
        assertThat(story(answer))
                .containsExactly(
                        "RAN seat reserved",
                        "RAN 45 € charged",
                        "UNDONE 45 € paid back",
                        "UNDONE seat free again",
                        "TOLD " + told(answer));
        assertThat(seatNow().status()).isEqualTo(SeatStatus.FREE);
        assertThat(books()).isEqualTo(new Books(0, 1, 1, 0, 4500));
    }

    @Test
    void aSlowPaymentIsUndoneAfterItsBuyerWasToldAndTheNextBuyerWaitsForThat() {
        var late = buy("ada", SLOW_PAYMENT);

        assertThat(late.getStatus()).isEqualTo(HttpStatus.GATEWAY_TIMEOUT);
        assertThat(told(late)).startsWith("This takes too long.");
        assertThat(buy("bob", NONE).getStatus()).isEqualTo(HttpStatus.OK);
        assertThat(story(late))
                .containsExactly(
                        "RAN seat reserved",
                        "TOLD " + told(late),
                        "RAN 45 € charged",
                        "UNDONE 45 € paid back",
                        "UNDONE seat free again");
        assertThat(seatNow().status()).isEqualTo(SeatStatus.SOLD);
        assertThat(books()).isEqualTo(new Books(1, 2, 1, 4500, 4500));
    }

    @Test
    void aReservationFromBeforeOutlivesAFailedPurchase() {
        reserve("ada");

        var answer = buy("ada", CARD_DECLINED);

        assertThat(story(answer)).containsExactly("RAN seat reserved", "TOLD " + told(answer));
        assertThat(seatNow().status()).isEqualTo(SeatStatus.RESERVED);
        assertThat(buy("ada", NONE).getStatus()).isEqualTo(HttpStatus.OK);
    }

    @Test
    void aPurchaseThatIsRefusedTouchesNobodysReservation() {
        reserve("ada");

        assertThat(buy("bob", NONE).getStatus()).isEqualTo(HttpStatus.CONFLICT);

        assertThat(seatNow().status()).isEqualTo(SeatStatus.RESERVED);
        assertThat(books()).isEqualTo(new Books(0, 0, 0, 0, 4500));
    }

    @Test
    void aRequestThatIsRepeatedAtAnotherInstanceGetsTheSameReceiptAndPaysOnce() {
        var first = buyWithKey("box-a", "ada", NONE);
        var second = buyWithKey("box-b", "ada", NONE);

        assertThat(second.getStatus()).isEqualTo(HttpStatus.OK);
        assertThat(second.getResponseBody()).isEqualTo(first.getResponseBody());
        assertThat(books()).isEqualTo(new Books(1, 1, 0, 4500, 4500));
    }

    @Test
    void theKeyOfAnotherPurchaseIsRefused() {
        buyWithKey("box-a", "ada", NONE);

        var answer = buyWithKey("box-b", "bob", NONE);

        assertThat(answer.getStatus().value()).isEqualTo(422);
        assertThat(told(answer)).startsWith("This Idempotency-Key belongs to another purchase.");
        assertThat(books()).isEqualTo(new Books(1, 1, 0, 4500, 4500));
    }

    @Test
    void aRequestThatWasUndoneRunsAgainWithTheSameKey() {
        buyWithKey("box-a", "ada", OUT_OF_PAPER);

        assertThat(buyWithKey("box-b", "ada", NONE).getStatus()).isEqualTo(HttpStatus.OK);

        assertThat(books()).isEqualTo(new Books(1, 2, 1, 4500, 4500));
    }

    @Test
    void aKeyThatDoesNotFitIntoAPathIsRefused() {
        http.post()
                .uri("/api/seats/{id}/purchase?buyer=ada", seat)
                .header("Idempotency-Key", "a/b")
                .exchange()
                .expectStatus()
                .isBadRequest();
    }

    @Test
    void instancesThatShareAJvmRefuseToCrash() {
        var answer = buy("ada", CRASH_AFTER_CHARGE);

        assertThat(answer.getStatus()).isEqualTo(HttpStatus.FORBIDDEN);
        assertThat(told(answer)).startsWith("All instances share one JVM");
        assertThat(books()).isEqualTo(new Books(0, 0, 0, 0, 4500));
    }

    @Test
    void aTroubleThatThereIsNotIsRefused() {
        http.post()
                .uri("/api/seats/{id}/purchase?buyer=ada&trouble=EARTHQUAKE", seat)
                .exchange()
                .expectStatus()
                .isBadRequest();
    }

    @Test
    void thereIsNoStoryOfAPurchaseThatWasNotMade() {
        http.get().uri("/api/purchases/none").exchange().expectStatus().isNotFound();
    }

    private EntityExchangeResult<JsonNode> buy(String buyer, Trouble trouble) {
        return http.post()
                .uri("/api/seats/{id}/purchase?buyer={buyer}&trouble={trouble}", seat, buyer, trouble)
                .exchange()
                .expectBody(JsonNode.class)
                .returnResult();
    }

    private EntityExchangeResult<JsonNode> buyWithKey(String box, String buyer, Trouble trouble) {
        return trio.http(box)
                .post()
                .uri("/api/seats/{id}/purchase?buyer={buyer}&trouble={trouble}", seat, buyer, trouble)
                .header("Idempotency-Key", "key-of-seat-" + seat)
                .exchange()
                .expectBody(JsonNode.class)
                .returnResult();
    }

    private void reserve(String buyer) {
        http.post()
                .uri("/api/seats/{id}/reservation?buyer={buyer}", seat, buyer)
                .exchange()
                .expectStatus()
                .isOk();
    }

    private static String told(EntityExchangeResult<JsonNode> answer) {
        return answer.getResponseBody().path("detail").asString();
    }

    private List<String> story(EntityExchangeResult<JsonNode> purchase) {
        return read(purchase)
                .path("entries")
                .valueStream()
                .map(entry ->
                        entry.path("kind").asString() + " " + entry.path("text").asString())
                .toList();
    }

    private JsonNode read(EntityExchangeResult<JsonNode> purchase) {
        return http.get()
                .uri(purchase.getResponseHeaders().getLocation().toString())
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody(JsonNode.class)
                .returnResult()
                .getResponseBody();
    }

    private Seat seatNow() {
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
