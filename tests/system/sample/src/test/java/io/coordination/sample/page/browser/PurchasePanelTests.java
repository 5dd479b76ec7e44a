package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;

@BrowserTest
class PurchasePanelTests {

    @Autowired
    RestTestClient http;

    BoxOfficeApi api;

    @BeforeEach
    void createApiClient() {
        api = new BoxOfficeApi(http);
    }

    @Test
    void showsEachStepOfAPurchase(BoxOfficePage page) {
        page.openTab("purchases");
        selectSeat(page, 40);
        page.clickAgain("#buy");
        assertThat(page.text("#choice")).isEqualTo("Seat D5 is free.");
        buy(page, "NONE");

        page.eventually().untilAsserted(() -> {
            assertThat(page.text("#choice")).isEqualTo("Seat D5 is yours.");
            assertThat(page.text("#purchase-title")).isEqualTo("Your purchase of seat D5");
            assertThat(timeline(page))
                    .containsExactly(
                            "done seat reserved",
                            "done 45 € charged",
                            "done ticket issued",
                            "response the seat is yours");
            assertThat(page.count(seatSelector(40) + "[data-status=SOLD]")).isEqualTo(1);
            assertThat(page.text("#revenue")).isEqualTo(expectedRevenueText());
        });
        assertThat(page.text("#revenue b")).startsWith("The books balance:");
    }

    @Test
    void showsRollbacksInReverseOrder(BoxOfficePage page) {
        page.openTab("purchases");
        selectSeat(page, 41);
        buy(page, "OUT_OF_PAPER");

        page.eventually().untilAsserted(() -> {
            assertThat(page.text("#choice")).startsWith("The printer is out of paper.");
            assertThat(timeline(page))
                    .containsExactly(
                            "done seat reserved",
                            "done 45 € charged",
                            "undone 45 € refunded",
                            "undone seat free again",
                            "response " + page.text("#choice"));
            assertThat(page.text("#timeline-news")).isEqualTo("2 steps undone: 45 € refunded, seat free again.");
            assertThat(page.count(seatSelector(41) + "[data-status=FREE]")).isEqualTo(1);
            assertThat(tableRows(page, "#recent"))
                    .anyMatch(row -> row.matches("purchase failed .* issue, charge, reserve"));
            assertThat(page.text("#revenue")).isEqualTo(expectedRevenueText());
        });
        page.expectFailedRequests("/purchase?");
    }

    @Test
    void showsTimeoutWhileThePurchaseStillRuns(BoxOfficePage page) {
        page.openTab("purchases");
        selectSeat(page, 42);
        buy(page, "SLOW_PAYMENT");
        page.eventually()
                .untilAsserted(() -> assertThat(page.text("#operations"))
                        .contains("purchase of seat " + seatId(42), "priority medium", "running for"));
        var next = CompletableFuture.runAsync(() -> api.post("/api/seats/" + seatId(42) + "/purchase?buyer=bob"));
        page.eventually()
                .untilAsserted(() -> assertThat(page.text("#operation-counts")).startsWith("1 queued"));

        page.eventually()
                .untilAsserted(() -> assertThat(timeline(page))
                        .containsExactly(
                                "done seat reserved",
                                "response " + page.text("#choice"),
                                "pending the rollback starts when the running step ends"));
        assertThat(page.text("#choice")).startsWith("The purchase timed out.");

        page.eventually()
                .untilAsserted(() -> assertThat(timeline(page))
                        .containsExactly(
                                "done seat reserved",
                                "response " + page.text("#choice"),
                                "done late 45 € charged",
                                "undone 45 € refunded",
                                "undone seat free again"));
        next.join();
        page.eventually()
                .untilAsserted(() -> assertThat(page.count(seatSelector(42) + "[data-status=SOLD]"))
                        .isEqualTo(1));
        page.expectFailedRequests("/purchase?");
    }

    @Test
    void crashButtonIsDisabledInASharedJvm(BoxOfficePage page) {
        page.openTab("purchases");
        selectSeat(page, 43);

        assertThat(page.count("#buy[aria-disabled=false]")).isEqualTo(1);
        assertThat(page.count("#crash[aria-disabled=true]")).isEqualTo(1);
        assertThat(page.text("#crash-hint")).startsWith("All instances share one JVM");
    }

    private void selectSeat(BoxOfficePage page, int seatIndex) {
        page.click(seatSelector(seatIndex));
    }

    private static void buy(BoxOfficePage page, String fault) {
        page.click("#fault option[value=" + fault + "]");
        page.click("#buy");
    }

    /** Returns the lines of the timeline, without their timestamps. */
    static List<String> timeline(BoxOfficePage page) {
        return page.executeScript("""
                const lines = [...document.querySelectorAll('#timeline li')];
                return lines.map((line) => [...line.children].slice(1).map((part) => part.innerText).join(' '));
                """);
    }

    private static List<String> tableRows(BoxOfficePage page, String tableBodySelector) {
        return page.executeScript("""
                const rows = [...document.querySelectorAll(`${arguments[0]} tr`)];
                return rows.map((row) => [...row.children].map((cell) => cell.innerText).join(' '));
                """, tableBodySelector);
    }

    private String expectedRevenueText() {
        JsonNode books = api.get("/api/shows/evening/books");
        int charges = books.path("charges").asInt();
        return "The books balance: %d %s at €45, revenue €%d; %d %s, %d refunded."
                .formatted(
                        books.path("tickets").asInt(),
                        books.path("tickets").asInt() == 1 ? "ticket" : "tickets",
                        books.path("cents").asInt() / 100,
                        charges,
                        charges == 1 ? "charge" : "charges",
                        books.path("refunds").asInt());
    }

    private long seatId(int seatIndex) {
        return api.eveningSeatId(seatIndex);
    }

    private String seatSelector(int seatIndex) {
        return "#seat-" + seatId(seatIndex);
    }
}
