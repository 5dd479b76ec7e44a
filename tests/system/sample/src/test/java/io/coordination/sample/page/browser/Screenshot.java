package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.BoxOfficeCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.web.servlet.client.RestTestClient;

/** Takes a picture of each tab. This is not a test; contributing/tests.md has the command that runs it. */
@BrowserTest
@TestPropertySource(properties = "box-office.print-time=1500ms")
class Screenshot {

    @Autowired
    RestTestClient http;

    @Autowired
    BoxOfficeCluster cluster;

    @Test
    void captureTabs(BoxOfficePage page) throws IOException {
        page.setViewport(Integer.getInteger("screenshot.width", 1280), 600);
        page.setColorScheme(System.getProperty("screenshot.colors", "light"));
        var api = new BoxOfficeApi(http);
        api.post("/api/rush?locked=false");
        api.post("/api/rush?locked=true");
        page.eventually().until(() -> page.count(".facts") == 2);
        // The README shows only the rush
        String showBelowRush =
                "document.querySelectorAll('#rush-tab > section, footer').forEach((node) => (node.hidden = !arguments[0]))";
        page.executeScript(showBelowRush, false);
        capture(page, "box-office");
        page.executeScript(showBelowRush, true);
        page.click("#hold");
        page.eventually().until(() -> page.text("#held").contains("3 waiting"));
        capture(page, "box-office-rush");

        page.openTab("purchases");
        for (int seatIndex : new int[] {15, 16, 17}) {
            api.post("/api/seats/" + api.eveningSeatId(seatIndex) + "/purchase?buyer=ada");
        }
        new BoxOfficeApi(cluster.http("box-b")).post("/api/seats/" + api.eveningSeatId(28) + "/purchase?buyer=ada");
        new BoxOfficeApi(cluster.http("box-c")).post("/api/seats/" + api.eveningSeatId(29) + "/purchase?buyer=ada");
        api.post("/api/seats/" + api.eveningSeatId(20) + "/reservation?buyer=ada");
        page.click("#seat-" + api.eveningSeatId(21));
        page.click("#fault option[value=SLOW_PAYMENT]");
        page.click("#buy");
        page.eventually()
                .untilAsserted(() ->
                        assertThat(page.count("#timeline [data-kind=UNDONE]")).isEqualTo(2));
        page.expectFailedRequests("/purchase?");
        api.post("/api/seats/" + api.eveningSeatId(22) + "/purchase?buyer=bob&fault=OUT_OF_PAPER");
        page.eventually().until(() -> page.count("#evening [data-status=SOLD]") == 5);
        capture(page, "box-office-purchases");

        page.openTab("queue");
        page.click("#print");
        page.eventually().until(() -> page.count("#printed b") >= 1);
        capture(page, "box-office-queue");

        page.openTab("order");
        page.click("#ask");
        page.eventually().until(() -> page.text("#conversation").contains("Held back"));
        capture(page, "box-office-order");

        page.openTab("state");
        page.click("#pay");
        page.eventually().until(() -> page.text("#booking-steps").contains("rolled back"));
        capture(page, "box-office-state");

        page.openTab("links");
        page.click("#cut");
        page.eventually()
                .until(() -> page.count("[data-role='cut off']") == 1
                        && page.count("[data-role=leader]") == 1
                        && page.texts("#network text").contains("gone"));
        capture(page, "box-office-links");
        page.click("#cut");
        page.eventually().until(() -> page.count("#network .link[data-tone=good]") == 3);
    }

    private static void capture(BoxOfficePage page, String name) throws IOException {
        page.executeScript("document.activeElement.blur(); scrollTo(0, 0)");
        Files.write(Path.of("target", name + ".png"), page.screenshot());
    }
}
