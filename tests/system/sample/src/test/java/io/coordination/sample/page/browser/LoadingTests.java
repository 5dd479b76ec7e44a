package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.page.browser.BrowserLog.Request;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@BrowserTest
class LoadingTests {

    @Test
    void loadsWithoutErrorsOrExternalRequests(BoxOfficePage page) {
        assertThat(page.text("#self")).isEqualTo("box-a");
        assertThat(page.count("#evening .seat")).isEqualTo(96);
        assertThat(page.count("#meters dd")).isEqualTo(6);
        assertThat(page.find("#banner").isDisplayed()).isFalse();

        List<Request> requests = page.browserLog().drainRequests().toList();
        assertThat(requests).noneMatch(Request::hasFailed);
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
    void linksToTheStarterPage(BoxOfficePage page) {
        page.click("#dashboard");

        page.eventually().untilAsserted(() -> {
            assertThat(page.<String>executeScript("return location.pathname")).isEqualTo("/actuator/coordinationpage");
            assertThat(page.text("body")).contains("box-a", "box-b", "box-c");
        });
    }

    /** Proves that the check for browser errors after each test can fail. */
    @Test
    void browserErrorsAreDetected(BoxOfficePage page) {
        page.executeScript("console.error('console error')");
        page.executeScript("setTimeout(() => { throw new Error('uncaught exception') })");
        page.executeScript("Promise.reject(new Error('unhandled rejection'))");
        page.executeScript("return fetch('nowhere.json').then(() => null)");
        page.executeScript("return fetch('http://127.0.0.1:1/').catch(() => null)");

        assertThat(page.browserLog().drainErrors())
                .anyMatch(error -> error.contains("console error"))
                .anyMatch(error -> error.contains("uncaught exception"))
                .anyMatch(error -> error.contains("unhandled rejection"))
                .anyMatch(error -> error.contains("nowhere.json") && error.contains("404"))
                .anyMatch(error -> error.contains("http://127.0.0.1:1/"));
    }

    @Test
    void showsBannerWhileOffline(BoxOfficePage page) {
        setOffline(page, true);
        page.eventually().untilAsserted(() -> {
            assertThat(page.find("#banner").isDisplayed()).isTrue();
            assertThat(page.text("#banner"))
                    .matches("The box office does not respond. The data is \\d+ s old. Retrying.");
        });

        setOffline(page, false);
        page.eventually()
                .untilAsserted(
                        () -> assertThat(page.find("#banner").isDisplayed()).isFalse());
        assertThat(page.browserLog().drainErrors()).isNotEmpty();
    }

    private static void setOffline(BoxOfficePage page, boolean offline) {
        page.executeCdpCommand(
                "Network.emulateNetworkConditions",
                Map.of("offline", offline, "latency", 0, "downloadThroughput", -1, "uploadThroughput", -1));
    }
}
