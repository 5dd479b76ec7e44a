package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;

@BrowserTest
class RushPanelTests {

    @Autowired
    RestTestClient http;

    @Autowired
    DistributedLockManager locks;

    BoxOfficeApi api;

    @BeforeEach
    void createApiClient() {
        api = new BoxOfficeApi(http);
    }

    @Test
    void showsResultOfRushWithoutLock(BoxOfficePage page) {
        JsonNode result = runRush(page, "#without-lock");

        assertThat(result.path("kind").asString()).isEqualTo("WITHOUT_LOCK");
        assertShown(page, "#without-lock", result);
    }

    @Test
    void rushWithLockSellsNoSeatTwice(BoxOfficePage page) {
        JsonNode result = runRush(page, "#with-lock");

        assertThat(result.path("kind").asString()).isEqualTo("WITH_LOCK");
        assertShown(page, "#with-lock", result);
        assertThat(page.text("#with-lock .number")).isEqualTo("0");
        assertThat(page.text("#with-lock .verdict p")).contains("24 tickets for 24 seats: none oversold.");
        assertThat(page.count("#with-lock .house .seat[data-status=SOLD]")).isEqualTo(24);
        page.eventually()
                .untilAsserted(() -> assertThat(page.descriptionList("#meters"))
                        .containsEntry("acquisitions", formatCount(api.acquisitions())));
    }

    @Test
    void seatsAreVisibleOnALaptopWithoutScrolling(BoxOfficePage page) {
        page.setViewport(1366, 800);
        api.post("/api/rush?locked=false&buyers=2&seats=72");
        api.post("/api/rush?locked=true&buyers=2&seats=72");

        page.eventually().until(() -> page.count(".ticket .seat:not([data-status=FREE])") == 2 * 72);

        Number lowestSeat = page.executeScript("""
                const seats = [...document.querySelectorAll('.ticket .seat')];
                return scrollY + Math.max(...seats.map((seat) => seat.getBoundingClientRect().bottom));
                """);
        assertThat(lowestSeat.doubleValue()).isLessThanOrEqualTo(800);
    }

    @Test
    void formRejectsTooManyBuyers(BoxOfficePage page) {
        JsonNode before = api.get("/api/rushes");
        page.enterText("#buyers", "501");

        page.click("#with-lock .action");

        assertThat(page.<Boolean>executeScript("return document.activeElement.matches('#buyers:invalid')"))
                .isTrue();
        assertThat(api.get("/api/rushes")).isEqualTo(before);
    }

    @Test
    void errorStaysUntilTheNextRush(BoxOfficePage page) throws InterruptedException {
        locks.run(Resource.named("rush"), anotherRush -> {
            page.click("#with-lock .action");
            page.eventually()
                    .untilAsserted(
                            () -> assertThat(page.text("#with-lock .problem")).isNotEmpty());
        });
        // A rush started by another client makes the page redraw the result panel
        api.post("/api/rush?locked=true&buyers=2&seats=3");
        page.eventually()
                .untilAsserted(() ->
                        assertThat(page.descriptionList("#with-lock .facts")).containsEntry("seats sold", "3 of 3"));

        assertThat(page.text("#with-lock .problem")).isEqualTo("Another rush is running.");
        page.expectFailedRequests("/api/rush?");

        runRush(page, "#without-lock");

        assertThat(page.text("#with-lock .problem")).isEmpty();
    }

    private JsonNode runRush(BoxOfficePage page, String panelSelector) {
        page.enterText("#buyers", "40");
        page.enterText("#seats", "24");
        page.click(panelSelector + " .action");
        page.eventually()
                .untilAsserted(() -> assertThat(page.text("#rush-news"))
                        .as("rush status; the result panel shows: %s", page.text(panelSelector))
                        .endsWith(" sold."));
        return api.latestRush();
    }

    /** Checks that the figures and the seats on the page match the API. */
    private void assertShown(BoxOfficePage page, String panelSelector, JsonNode result) {
        List<String> seats = api.get("/api/shows/" + result.path("show").asLong())
                .path("seats")
                .valueStream()
                .map(RushPanelTests::expectedSeat)
                .toList();
        assertThat(seats).hasSize(24);
        page.eventually().untilAsserted(() -> {
            assertThat(page.text(panelSelector + " .number"))
                    .isEqualTo(result.path("seatsSoldTwice").asString());
            assertThat(page.text(panelSelector + " .verdict p"))
                    .contains(formatCount(result.path("tickets").asLong()) + " tickets for 24 seats");
            assertThat(page.descriptionList(panelSelector + " .facts"))
                    .containsEntry("seats sold", "24 of 24")
                    .containsEntry("buyers served", result.path("buyersServed").asInt() + " of 40")
                    .containsEntry("requests", "768")
                    .containsKeys("duration", "median response", "99th percentile")
                    .doesNotContainKey("failed requests");
            assertThat(shownSeats(page, panelSelector)).isEqualTo(seats);
        });
    }

    /** The expected text of a seat: its status, and the number of sales if it was oversold. */
    private static String expectedSeat(JsonNode seat) {
        int sales = seat.path("sales").asInt();
        return seat.path("status").asString() + (sales > 1 ? " " + sales : "");
    }

    private static List<String> shownSeats(BoxOfficePage page, String panelSelector) {
        return page.executeScript("""
                const seats = [...document.querySelectorAll(`${arguments[0]} .house .seat`)];
                return seats.map((seat) => `${seat.dataset.status} ${seat.textContent}`.trim());
                """, panelSelector);
    }

    private static String formatCount(long number) {
        return String.format(Locale.ENGLISH, "%,d", number);
    }
}
