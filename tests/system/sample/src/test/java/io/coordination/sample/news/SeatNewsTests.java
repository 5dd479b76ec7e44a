package io.coordination.sample.news;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.PublishOptions;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.sample.BoxOfficeTest;
import io.coordination.sample.Trio;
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

/** What each instance hears of purchases of the same seats at all instances at once. */
@BoxOfficeTest
class SeatNewsTests {

    private static final List<String> BOXES = List.of("box-a", "box-b", "box-c");

    /** As many purchases as a board has room for. */
    private static final int SEATS = 6;

    private static final int BUYERS_OF_A_SEAT = 6;

    private static final List<String> SOLD = List.of("RESERVED", "SOLD");
    private static final List<String> UNDONE = List.of("RESERVED", "FREE_AGAIN");
    private static final List<String> UNDONE_LATE = List.of("RESERVED", "SOLD", "RECALLED", "FREE_AGAIN");

    private static final PublishOptions HANDLED =
            PublishOptions.defaults().withGuarantee(Guarantee.HANDLED).withConfirmWithin(Duration.ofMinutes(1));

    @Autowired
    Trio trio;

    @Autowired
    Shows shows;

    private final ExecutorService buyers = Executors.newFixedThreadPool(SEATS * BUYERS_OF_A_SEAT);
    private Show show;

    /** The purchases whose buyers were told that the seat is theirs. */
    private Set<String> successful;

    @BeforeEach
    void sellAtAllInstances() {
        show = shows.open("Premiere", SEATS);
        List<CompletableFuture<Optional<String>>> purchases = new ArrayList<>();
        for (int buyer = 0; buyer < BUYERS_OF_A_SEAT; buyer++) {
            for (int place = 0; place < SEATS; place++) {
                String box = BOXES.get((buyer + place) % BOXES.size());
                String request = "/api/seats/" + show.seats().get(place).id() + "/purchase?buyer=buyer" + buyer
                        + "&trouble=" + trouble(buyer, place);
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
    void sendThemHome() {
        buyers.shutdownNow();
    }

    @Test
    void everyInstanceHearsOfEachReservationBeforeWhatBecameOfIt() {
        Map<String, List<String>> atFirst = purchases("box-a");

        assertThat(atFirst.values()).contains(SOLD, UNDONE).isSubsetOf(SOLD, UNDONE, UNDONE_LATE);
        assertThat(atFirst.keySet().stream().filter(purchase -> SOLD.equals(atFirst.get(purchase))))
                .containsExactlyInAnyOrderElementsOf(successful);
        assertThat(purchases("box-b")).isEqualTo(atFirst);
        assertThat(purchases("box-c")).isEqualTo(atFirst);
    }

    @Test
    void theLatestOfASeatIsHowItStandsAtWhicheverInstance() {
        Map<Long, String> standing = shows.find(show.id()).orElseThrow().seats().stream()
                .collect(Collectors.toMap(Seat::id, seat -> seat.status() == SeatStatus.SOLD ? "SOLD" : "FREE_AGAIN"));

        for (String box : BOXES) {
            assertThat(news(box)
                            .filter(line -> line.path("latest").asBoolean())
                            .collect(Collectors.toMap(SeatNewsTests::seat, SeatNewsTests::what)))
                    .as("the latest at %s", box)
                    .isEqualTo(standing);
        }
    }

    /** Half of the seats are sold to one buyer, sooner or later; nobody gets the others. */
    private static String trouble(int buyer, int place) {
        if (buyer == 2 && place % 2 == 0) {
            return "NONE";
        }
        return buyer % 2 == 0 ? "CARD_DECLINED" : "OUT_OF_PAPER";
    }

    /** The purchase if it is successful. */
    private Optional<String> buy(String box, String request) {
        var answer = trio.http(box)
                .post()
                .uri(request)
                .exchange()
                .expectBody(JsonNode.class)
                .returnResult();
        return answer.getStatus().is2xxSuccessful()
                ? Optional.of(answer.getResponseBody().path("purchase").asString())
                : Optional.empty();
    }

    /** Returns when everybody has handled one more message of this instance, and so all that it has published before. */
    private void awaitNews(String box) {
        var instance = trio.instance(box);
        var operations = instance.getBean(AtomicOperationExecutor.class);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> operations.operations().isEmpty());
        instance.getBean(CrossInstanceSynchronizer.class)
                .publish("end", "of the sale", HANDLED)
                .toCompletableFuture()
                .join();
    }

    /** What an instance has heard of each purchase, in the order in which it did. */
    private Map<String, List<String>> purchases(String box) {
        return news(box)
                .collect(Collectors.groupingBy(
                        line -> line.path("purchase").asString(),
                        Collectors.mapping(SeatNewsTests::what, Collectors.toList())));
    }

    private Stream<JsonNode> news(String box) {
        List<Long> seats = show.seats().stream().map(Seat::id).toList();
        return trio.get(box, "/api/news").valueStream().filter(line -> seats.contains(seat(line)));
    }

    private static long seat(JsonNode line) {
        return line.path("seatId").asLong();
    }

    private static String what(JsonNode line) {
        return line.path("what").asString();
    }
}
