package io.coordination.sample.purchase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.sample.BoxOfficeCluster;
import io.coordination.sample.BoxOfficeTest;
import io.coordination.sample.show.Seat;
import io.coordination.sample.show.SeatStatus;
import io.coordination.sample.show.ShowRepository;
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

/** Sends many concurrent purchases to all instances, most of them with a simulated fault. */
@BoxOfficeTest
class PurchaseRushTests {

    private static final List<String> NODE_IDS = List.of("box-a", "box-b", "box-c");
    private static final int SEATS = 12;
    private static final int BUYERS_PER_SEAT = 8;

    @Autowired
    BoxOfficeCluster cluster;

    @Autowired
    ShowRepository shows;

    private final ExecutorService buyerExecutor = Executors.newFixedThreadPool(24);

    @AfterEach
    void stopBuyers() {
        buyerExecutor.shutdownNow();
    }

    @Test
    void failedPurchasesLeaveNoChargeOrReservation() {
        var show = shows.create("Premiere", SEATS);
        var random = new Random(4711);
        List<CompletableFuture<HttpStatusCode>> responses = new ArrayList<>();
        for (int i = 0; i < BUYERS_PER_SEAT; i++) {
            for (Seat seat : show.seats()) {
                String nodeId = NODE_IDS.get(responses.size() % NODE_IDS.size());
                String request = "/api/seats/" + seat.id() + "/purchase?buyer=buyer" + responses.size() + "&fault="
                        + randomFault(random);
                responses.add(CompletableFuture.supplyAsync(() -> buy(nodeId, request), buyerExecutor));
            }
        }
        List<HttpStatusCode> statuses =
                responses.stream().map(CompletableFuture::join).toList();
        awaitAllOperations();

        List<Seat> seats = shows.find(show.id()).orElseThrow().seats();
        long sold = statuses.stream().filter(HttpStatus.OK::equals).count();
        assertThat(seats).allSatisfy(seat -> assertThat(seat.status()).isIn(SeatStatus.FREE, SeatStatus.SOLD));
        assertThat(seats.stream().mapToInt(Seat::sales).sum()).isEqualTo((int) sold);
        JsonNode books = cluster.get("box-a", "/api/shows/" + show.id() + "/books");
        assertThat(books.path("tickets").asLong()).isEqualTo(sold);
        assertThat(books.path("cents").asLong()).isEqualTo(sold * Payments.PRICE_IN_CENTS);
        assertThat(books.path("balanced").asBoolean()).isTrue();
        // Each step must have failed at least once, or the assertions above prove little
        assertThat(statuses)
                .contains(
                        HttpStatus.OK,
                        HttpStatus.PAYMENT_REQUIRED,
                        HttpStatus.SERVICE_UNAVAILABLE,
                        HttpStatus.GATEWAY_TIMEOUT);
        assertThat(books.path("refunds").asInt()).isPositive();
    }

    /** Picks a random fault. Slow payments are rare, because they also delay the next buyers of their seat. */
    private static Fault randomFault(Random random) {
        int roll = random.nextInt(20);
        if (roll == 0) {
            return Fault.SLOW_PAYMENT;
        }
        return roll < 8 ? Fault.CARD_DECLINED : roll < 15 ? Fault.OUT_OF_PAPER : Fault.NONE;
    }

    private HttpStatusCode buy(String nodeId, String request) {
        return cluster.http(nodeId)
                .post()
                .uri(request)
                .exchange()
                .returnResult()
                .getStatus();
    }

    private void awaitAllOperations() {
        NODE_IDS.stream()
                .map(nodeId -> cluster.instance(nodeId).getBean(AtomicOperationExecutor.class))
                .forEach(operations -> await().atMost(Duration.ofMinutes(1))
                        .until(() -> operations.operations().isEmpty()));
    }
}
