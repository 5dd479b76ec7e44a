package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.page.browser.Complaints.Request;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@BrowserTest
class LoadingTests {

    @Test
    void loadsWithoutErrorsOrForeignRequests(Page page) {
        assertThat(page.text("#node")).isEqualTo("box-a · scope: cluster box-office");
        assertThat(page.count("#evening .seat")).isEqualTo(96);
        assertThat(page.count("#meters dd")).isEqualTo(6);
        assertThat(page.find("#banner").isDisplayed()).isFalse();

        List<Request> requests = page.complaints().requests().toList();
        assertThat(requests).noneMatch(Request::failed);
        assertThat(requests)
                .extracting(request -> URI.create(request.url()).getHost())
                .containsOnly("127.0.0.1");
        assertThat(requests)
                .extracting(request -> URI.create(request.url()).getPath())
                .contains(
                        "/",
                        "/css/theme.css",
                        "/js/main.js",
                        "/js/house.js",
                        "/api/instances",
                        "/api/rushes",
                        "/api/shows/evening",
                        "/api/shows/evening/books");
    }

    @Test
    void linksToTheStarterPage(Page page) {
        page.click("#dashboard");

        page.soon().untilAsserted(() -> {
            assertThat(page.<String>script("return location.pathname")).isEqualTo("/actuator/coordinationpage");
            assertThat(page.text("body")).contains("box-a", "box-b", "box-c");
        });
    }

    /** Proves that the check for browser errors after each test can fail. */
    @Test
    void browserErrorsAreDetected(Page page) {
        page.script("console.error('console error')");
        page.script("setTimeout(() => { throw new Error('uncaught exception') })");
        page.script("Promise.reject(new Error('unhandled rejection'))");
        page.script("return fetch('nowhere.json').then(() => null)");
        page.script("return fetch('http://127.0.0.1:1/').catch(() => null)");

        assertThat(page.complaints().sinceLastAsked())
                .anyMatch(complaint -> complaint.contains("console error"))
                .anyMatch(complaint -> complaint.contains("uncaught exception"))
                .anyMatch(complaint -> complaint.contains("unhandled rejection"))
                .anyMatch(complaint -> complaint.contains("nowhere.json") && complaint.contains("404"))
                .anyMatch(complaint -> complaint.contains("http://127.0.0.1:1/"));
    }

    @Test
    void showsBannerWhileOffline(Page page) {
        setOffline(page, true);
        page.soon().untilAsserted(() -> {
            assertThat(page.find("#banner").isDisplayed()).isTrue();
            assertThat(page.text("#banner"))
                    .matches("The box office does not respond. The data is \\d+ s old. Retrying.");
        });

        setOffline(page, false);
        page.soon()
                .untilAsserted(
                        () -> assertThat(page.find("#banner").isDisplayed()).isFalse());
        assertThat(page.complaints().sinceLastAsked()).isNotEmpty();
    }

    private static void setOffline(Page page, boolean offline) {
        page.command(
                "Network.emulateNetworkConditions",
                Map.of("offline", offline, "latency", 0, "downloadThroughput", -1, "uploadThroughput", -1));
    }
}
