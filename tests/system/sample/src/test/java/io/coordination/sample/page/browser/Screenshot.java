package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.BoxOfficeCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.client.RestTestClient;

/** Takes the screenshot for the sample's README. This is not a test; the README has the command that runs it. */
@BrowserTest
class Screenshot {

    @Autowired
    RestTestClient http;

    @Autowired
    BoxOfficeCluster cluster;

    @Test
    void captureBusyPage(BoxOfficePage page) throws IOException {
        page.setViewport(Integer.getInteger("screenshot.width", 1280), 900);
        page.setColorScheme(System.getProperty("screenshot.colors", "light"));
        var api = new BoxOfficeApi(http);
        api.post("/api/rush?locked=false");
        api.post("/api/rush?locked=true");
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
        // Use the keyboard, because a hover effect would show in the screenshot
        page.executeScript("document.getElementById('hold').focus()");
        page.press(Keys.SPACE);
        page.eventually().untilAsserted(() -> {
            assertThat(page.count(".facts")).isEqualTo(2);
            assertThat(page.count("#evening [data-status=SOLD]")).isEqualTo(5);
            assertThat(page.count("#evening [data-status=RESERVED]")).isEqualTo(1);
            assertThat(page.text("#held")).contains("3 waiting");
        });

        page.executeScript("document.activeElement.blur()");
        Files.write(outputFile(), page.screenshot());
    }

    /** Returns the output file. Its configured path is relative to the root of the project. */
    private static Path outputFile() {
        return Path.of("../../..")
                .resolve(System.getProperty("screenshot", "tests/system/sample/target/box-office.png"));
    }
}
