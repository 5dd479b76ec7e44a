package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;

@BrowserTest
class LockPanelTests {

    @Autowired
    RestTestClient http;

    @Autowired
    DistributedLockManager locks;

    /** The lock demo keeps running for a few seconds after this test, so no other test may start it. */
    @Test
    void holdButtonShowsHolderAndWaiters(BoxOfficePage page) {
        page.click("#hold");

        page.eventually().untilAsserted(() -> {
            assertThat(page.text("#locks-news"))
                    .isEqualTo("A seat’s lock is held for 10 s. Then 3 waiters hold it for 1 s each.");
            assertThat(page.count("#evening .locked")).isEqualTo(1);
            assertThat(page.text("#held") + page.text("#history"))
                    .doesNotContain("hold-demo", "election", "coordination-");
        });
        JsonNode held = new BoxOfficeApi(http)
                .get("/actuator/coordination?name=seat")
                .path("held")
                .path(0);
        String key = held.path("key").asString();
        assertThat(page.lockText("seat " + key))
                .contains("3 waiting", "held for", held.path("token").asString())
                .containsPattern("lease: [\\d.]+ m?s left");
        assertThat(page.find("#seat-" + key).getDomAttribute("aria-label")).endsWith(", locked now");
    }

    @Test
    void releasedLockMovesToHistory(BoxOfficePage page) {
        long seatId = new BoxOfficeApi(http).eveningSeatId(80);
        String title = "seat " + seatId;
        String lockedSeatSelector = "#evening #seat-" + seatId + ".locked";
        try (var held = new HeldSeat(locks, seatId, 1)) {
            page.eventually().untilAsserted(() -> {
                assertThat(page.lockText(held.title())).contains("1 waiting");
                assertThat(page.count(lockedSeatSelector)).isEqualTo(1);
            });
            assertThat(page.text("#history")).doesNotContainPattern(title + "\\b");
        }

        page.eventually().untilAsserted(() -> {
            assertThat(page.lockText(title)).isEmpty();
            assertThat(page.count(lockedSeatSelector)).isZero();
            assertThat(page.text("#history")).containsPattern(title + "\\b.*released");
        });
    }
}
