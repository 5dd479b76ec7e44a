package io.coordination.sample.purchase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.sample.BoxOfficeTest;
import io.coordination.sample.Trio;
import io.coordination.sample.show.Seat;
import io.coordination.sample.show.SeatStatus;
import io.coordination.sample.show.Shows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import tools.jackson.databind.JsonNode;

/** Many buyers at all instances, and something goes wrong for most of them. */
@BoxOfficeTest
class PurchaseRushTests {

    private static final List<String> BOXES = List.of("box-a", "box-b", "box-c");
    private static final int SEATS = 12;
    private static final int BUYERS_OF_A_SEAT = 8;

    @Autowired
    Trio trio;

    @Autowired
    Shows shows;

    private final ExecutorService buyers = Executors.newFixedThreadPool(24);

    @AfterEach
    void sendThemHome() {
        buyers.shutdownNow();
    }

    @Test
    void theBooksBalanceAndNoSeatIsLeftReserved() {
        var show = shows.open("Premiere", SEATS);
        var random = new Random(4711);
        List<CompletableFuture<HttpStatusCode>> answers = new ArrayList<>();
        for (int i = 0; i < BUYERS_OF_A_SEAT; i++) {
            for (Seat seat : show.seats()) {
                String box = BOXES.get(answers.size() % BOXES.size());
                String request = "/api/seats/" + seat.id() + "/purchase?buyer=buyer" + answers.size() + "&trouble="
                        + trouble(random);
                answers.add(CompletableFuture.supplyAsync(() -> buy(box, request), buyers));
            }
        }
        List<HttpStatusCode> told =
                answers.stream().map(CompletableFuture::join).toList();
        awaitEnd();

        List<Seat> seats = shows.find(show.id()).orElseThrow().seats();
        long sold = told.stream().filter(HttpStatus.OK::equals).count();
        assertThat(seats).allSatisfy(seat -> assertThat(seat.status()).isIn(SeatStatus.FREE, SeatStatus.SOLD));
        assertThat(seats.stream().mapToInt(Seat::sales).sum()).isEqualTo((int) sold);
        JsonNode books = trio.get("box-a", "/api/shows/" + show.id() + "/books");
        assertThat(books.path("tickets").asLong()).isEqualTo(sold);
        assertThat(books.path("cents").asLong()).isEqualTo(sold * Payments.PRICE_IN_CENTS);
        assertThat(books.path("balanced").asBoolean()).isTrue();
        // Something went wrong at each of the steps, or the rest proves little
        assertThat(told)
                .contains(
                        HttpStatus.OK,
                        HttpStatus.PAYMENT_REQUIRED,
                        HttpStatus.SERVICE_UNAVAILABLE,
                        HttpStatus.GATEWAY_TIMEOUT);
        assertThat(books.path("refunds").asInt()).isPositive();
    }

    /** Slow ones are few: the next buyers of such a seat wait for the card company as well. */
    private static Trouble trouble(Random random) {
        int dice = random.nextInt(20);
        if (dice == 0) {
            return Trouble.SLOW_PAYMENT;
        }
        return dice < 8 ? Trouble.CARD_DECLINED : dice < 15 ? Trouble.OUT_OF_PAPER : Trouble.NONE;
    }

    private HttpStatusCode buy(String box, String request) {
        return trio.http(box).post().uri(request).exchange().returnResult().getStatus();
    }

    private void awaitEnd() {
        BOXES.stream()
                .map(box -> trio.instance(box).getBean(AtomicOperationExecutor.class))
                .forEach(operations -> await().atMost(Duration.ofMinutes(1))
                        .until(() -> operations.operations().isEmpty()));
    }
}
