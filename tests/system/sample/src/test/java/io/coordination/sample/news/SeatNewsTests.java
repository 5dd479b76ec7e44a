package io.coordination.sample.news;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.PublishOptions;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.sample.BoxOfficeCluster;
import io.coordination.sample.BoxOfficeTest;
import io.coordination.sample.show.Seat;
import io.coordination.sample.show.SeatStatus;
import io.coordination.sample.show.Show;
import io.coordination.sample.show.Shows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** Tests the news (seat updates) that each instance receives while all instances sell the same seats concurrently. */
@BoxOfficeTest
class SeatNewsTests {

    private static final List<String> BOXES = List.of("box-a", "box-b", "box-c");

    /** Small enough that an instance's news board retains all updates of these seats. */
    private static final int SEATS = 6;

    private static final int BUYERS_PER_SEAT = 6;

    private static final List<String> SOLD = List.of("RESERVED", "SOLD");
    private static final List<String> UNDONE = List.of("RESERVED", "FREE_AGAIN");
    private static final List<String> UNDONE_LATE = List.of("RESERVED", "SOLD", "RECALLED", "FREE_AGAIN");

    private static final PublishOptions HANDLED =
            PublishOptions.defaults().withGuarantee(Guarantee.HANDLED).withConfirmWithin(Duration.ofMinutes(1));

    @Autowired
    BoxOfficeCluster cluster;

    @Autowired
    Shows shows;

    private final ExecutorService buyers = Executors.newFixedThreadPool(SEATS * BUYERS_PER_SEAT);
    private Show show;

    /** The ids of the purchases that got a successful response. */
    private Set<String> successful;

    @BeforeEach
    void sellOnAllInstances() {
        show = shows.create("Premiere", SEATS);
        List<CompletableFuture<Optional<String>>> purchases = new ArrayList<>();
        for (int buyer = 0; buyer < BUYERS_PER_SEAT; buyer++) {
            for (int seatIndex = 0; seatIndex < SEATS; seatIndex++) {
                String box = BOXES.get((buyer + seatIndex) % BOXES.size());
                String request = "/api/seats/" + show.seats().get(seatIndex).id() + "/purchase?buyer=buyer" + buyer
                        + "&fault=" + fault(buyer, seatIndex);
                purchases.add(CompletableFuture.supplyAsync(() -> buy(box, request), buyers));
            }
        }
        successful = purchases.stream()
                .map(CompletableFuture::join)
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
        BOXES.forEach(this::awaitNews);
    }

    @AfterEach
    void stopBuyers() {
        buyers.shutdownNow();
    }

    @Test
    void reservationArrivesBeforeItsOutcome() {
        Map<String, List<String>> onBoxA = purchases("box-a");

        assertThat(onBoxA.values()).contains(SOLD, UNDONE).isSubsetOf(SOLD, UNDONE, UNDONE_LATE);
        assertThat(onBoxA.keySet().stream().filter(purchase -> SOLD.equals(onBoxA.get(purchase))))
                .containsExactlyInAnyOrderElementsOf(successful);
        assertThat(purchases("box-b")).isEqualTo(onBoxA);
        assertThat(purchases("box-c")).isEqualTo(onBoxA);
    }

    @Test
    void latestNewsMatchesSeatStatusOnEveryInstance() {
        Map<Long, String> statuses = shows.find(show.id()).orElseThrow().seats().stream()
                .collect(Collectors.toMap(Seat::id, seat -> seat.status() == SeatStatus.SOLD ? "SOLD" : "FREE_AGAIN"));

        for (String box : BOXES) {
            assertThat(news(box)
                            .filter(line -> line.path("latest").asBoolean())
                            .collect(Collectors.toMap(SeatNewsTests::seat, SeatNewsTests::change)))
                    .as("the latest news on %s", box)
                    .isEqualTo(statuses);
        }
    }

    /** Half of the seats get one successful purchase. All other purchases fail. */
    private static String fault(int buyer, int seatIndex) {
        if (buyer == 2 && seatIndex % 2 == 0) {
            return "NONE";
        }
        return buyer % 2 == 0 ? "CARD_DECLINED" : "OUT_OF_PAPER";
    }

    /** Returns the id of the purchase if it succeeded. */
    private Optional<String> buy(String box, String request) {
        var response = cluster.http(box)
                .post()
                .uri(request)
                .exchange()
                .expectBody(JsonNode.class)
                .returnResult();
        return response.getStatus().is2xxSuccessful()
                ? Optional.of(response.getResponseBody().path("purchase").asString())
                : Optional.empty();
    }

    /**
     * Publishes a marker message and waits until all instances have handled it, which implies that they have handled
     * all earlier messages of this instance.
     */
    private void awaitNews(String box) {
        var instance = cluster.instance(box);
        var operations = instance.getBean(AtomicOperationExecutor.class);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> operations.operations().isEmpty());
        instance.getBean(CrossInstanceSynchronizer.class)
                .publish("end", "marker", HANDLED)
                .toCompletableFuture()
                .join();
    }

    /** The changes of each purchase, in the order in which the instance received them. */
    private Map<String, List<String>> purchases(String box) {
        return news(box)
                .collect(Collectors.groupingBy(
                        line -> line.path("purchase").asString(),
                        Collectors.mapping(SeatNewsTests::change, Collectors.toList())));
    }

    private Stream<JsonNode> news(String box) {
        List<Long> seats = show.seats().stream().map(Seat::id).toList();
        return cluster.get(box, "/api/news").valueStream().filter(line -> seats.contains(seat(line)));
    }

    private static long seat(JsonNode line) {
        return line.path("seatId").asLong();
    }

    private static String change(JsonNode line) {
        return line.path("change").asString();
    }
}
