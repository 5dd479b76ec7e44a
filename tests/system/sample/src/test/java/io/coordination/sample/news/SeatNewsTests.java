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
import io.coordination.sample.show.ShowRepository;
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

    private static final List<String> NODE_IDS = List.of("box-a", "box-b", "box-c");

    /** Small enough that each instance retains all updates of these seats. */
    private static final int SEAT_COUNT = 6;

    private static final int BUYERS_PER_SEAT = 6;

    private static final List<String> SOLD_CHANGES = List.of("RESERVED", "SOLD");
    private static final List<String> ROLLED_BACK_CHANGES = List.of("RESERVED", "FREE_AGAIN");
    private static final List<String> RECALLED_CHANGES = List.of("RESERVED", "SOLD", "RECALLED", "FREE_AGAIN");

    private static final PublishOptions HANDLED =
            PublishOptions.defaults().withGuarantee(Guarantee.HANDLED).withConfirmWithin(Duration.ofMinutes(1));

    @Autowired
    BoxOfficeCluster cluster;

    @Autowired
    ShowRepository shows;

    private final ExecutorService buyers = Executors.newFixedThreadPool(SEAT_COUNT * BUYERS_PER_SEAT);
    private Show show;

    /** The ids of the purchases that got a successful response. */
    private Set<String> successfulPurchaseIds;

    @BeforeEach
    void sellOnAllInstances() {
        show = shows.create("Premiere", SEAT_COUNT);
        List<CompletableFuture<Optional<String>>> purchases = new ArrayList<>();
        for (int buyer = 0; buyer < BUYERS_PER_SEAT; buyer++) {
            for (int seatIndex = 0; seatIndex < SEAT_COUNT; seatIndex++) {
                String nodeId = NODE_IDS.get((buyer + seatIndex) % NODE_IDS.size());
                String uri = "/api/seats/" + show.seats().get(seatIndex).id() + "/purchase?buyer=buyer" + buyer
                        + "&fault=" + chooseFault(buyer, seatIndex);
                purchases.add(CompletableFuture.supplyAsync(() -> buy(nodeId, uri), buyers));
            }
        }
        successfulPurchaseIds = purchases.stream()
                .map(CompletableFuture::join)
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
        NODE_IDS.forEach(this::awaitNews);
    }

    @AfterEach
    void stopBuyers() {
        buyers.shutdownNow();
    }

    @Test
    void reservationArrivesBeforeItsOutcome() {
        Map<String, List<String>> onBoxA = changesByPurchase("box-a");

        assertThat(onBoxA.values())
                .contains(SOLD_CHANGES, ROLLED_BACK_CHANGES)
                .isSubsetOf(SOLD_CHANGES, ROLLED_BACK_CHANGES, RECALLED_CHANGES);
        assertThat(onBoxA.keySet().stream().filter(purchase -> SOLD_CHANGES.equals(onBoxA.get(purchase))))
                .containsExactlyInAnyOrderElementsOf(successfulPurchaseIds);
        assertThat(changesByPurchase("box-b")).isEqualTo(onBoxA);
        assertThat(changesByPurchase("box-c")).isEqualTo(onBoxA);
    }

    @Test
    void latestNewsMatchesSeatStatusOnEveryInstance() {
        Map<Long, String> statuses = shows.find(show.id()).orElseThrow().seats().stream()
                .collect(Collectors.toMap(Seat::id, seat -> seat.status() == SeatStatus.SOLD ? "SOLD" : "FREE_AGAIN"));

        for (String nodeId : NODE_IDS) {
            assertThat(news(nodeId)
                            .filter(newsItem -> newsItem.path("latest").asBoolean())
                            .collect(Collectors.toMap(SeatNewsTests::seatId, SeatNewsTests::change)))
                    .as("the latest news on %s", nodeId)
                    .isEqualTo(statuses);
        }
    }

    /** Half of the seats get one successful purchase. All other purchases fail. */
    private static String chooseFault(int buyer, int seatIndex) {
        if (buyer == 2 && seatIndex % 2 == 0) {
            return "NONE";
        }
        return buyer % 2 == 0 ? "CARD_DECLINED" : "OUT_OF_PAPER";
    }

    /** Returns the id of the purchase if it succeeded. */
    private Optional<String> buy(String nodeId, String uri) {
        var response = cluster.http(nodeId)
                .post()
                .uri(uri)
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
    private void awaitNews(String nodeId) {
        var instance = cluster.instance(nodeId);
        var operations = instance.getBean(AtomicOperationExecutor.class);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> operations.operations().isEmpty());
        instance.getBean(CrossInstanceSynchronizer.class)
                .publish("end", "marker", HANDLED)
                .toCompletableFuture()
                .join();
    }

    /** The changes of each purchase, in the order in which the instance received them. */
    private Map<String, List<String>> changesByPurchase(String nodeId) {
        return news(nodeId)
                .collect(Collectors.groupingBy(
                        newsItem -> newsItem.path("purchase").asString(),
                        Collectors.mapping(SeatNewsTests::change, Collectors.toList())));
    }

    private Stream<JsonNode> news(String nodeId) {
        List<Long> seats = show.seats().stream().map(Seat::id).toList();
        return cluster.get(nodeId, "/api/news").valueStream().filter(newsItem -> seats.contains(seatId(newsItem)));
    }

    private static long seatId(JsonNode newsItem) {
        return newsItem.path("seatId").asLong();
    }

    private static String change(JsonNode newsItem) {
        return newsItem.path("change").asString();
    }
}
