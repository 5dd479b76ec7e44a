package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.BoxOfficeCluster;
import io.coordination.spring.websocket.SpanningBroker;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.test.web.servlet.client.RestTestClient;

@BrowserTest
class NewsPanelTests {

    @Autowired
    RestTestClient http;

    @Autowired
    BoxOfficeCluster cluster;

    @Test
    void showsNewsOfOtherInstancesInOrder(BoxOfficePage page) {
        page.openTab("purchases");
        buy("box-b", 60, "CARD_DECLINED");
        buy("box-c", 61, "NONE");

        page.eventually().untilAsserted(() -> {
            assertThat(page.text("#news-title")).isEqualTo("Latest news on box-a");
            assertThat(lines(page))
                    .containsSubsequence("F1 reserved on box-b", "F1 free again on box-b, latest")
                    .containsSubsequence("F2 reserved on box-c", "F2 sold on box-c, latest")
                    .hasSizeLessThanOrEqualTo(8);
        });
    }

    @Test
    void existingLinesAreNotRedrawn(BoxOfficePage page) {
        page.openTab("purchases");
        buy("box-b", 62, "NONE");
        page.eventually().untilAsserted(() -> assertThat(lines(page)).last().isEqualTo("F3 sold on box-b, latest"));
        page.executeScript("document.querySelector('#news li:last-child').dataset.seen = 'yes'");

        buy("box-c", 63, "NONE");

        // A screen reader would announce a redrawn line again
        page.eventually().untilAsserted(() -> assertThat(lines(page)).last().isEqualTo("F4 sold on box-c, latest"));
        assertThat(page.text("#news [data-seen]")).startsWith("F3");
    }

    @Test
    void remoteSaleUpdatesSeatWithoutPolling(BoxOfficePage page) {
        page.openTab("purchases");
        SpanningBroker broker = cluster.instance("box-b").getBean(SpanningBroker.class);
        long sentBefore = broker.counts().sent();
        page.executeScript("window.fetch = () => new Promise(() => {})");
        page.eventually().until(() -> {
            cluster.instance("box-b").getBean(SimpMessagingTemplate.class).convertAndSend("/topic/seats", "{}");
            return broker.counts().sent() > sentBefore;
        });

        buy("box-b", 64, "NONE");

        String soldSeatSelector = "#seat-" + new BoxOfficeApi(http).eveningSeatId(64) + "[data-status=SOLD]";
        page.eventually()
                .untilAsserted(() -> assertThat(page.count(soldSeatSelector)).isEqualTo(1));
    }

    private void buy(String nodeId, int seatIndex, String fault) {
        long seatId = new BoxOfficeApi(http).eveningSeatId(seatIndex);
        new BoxOfficeApi(cluster.http(nodeId)).post("/api/seats/" + seatId + "/purchase?buyer=ada&fault=" + fault);
    }

    private static List<String> lines(BoxOfficePage page) {
        return page.executeScript("""
                const lines = [...document.querySelectorAll('#news li')];
                const words = (line) => [...line.children].map((part) => part.innerText).join(' ');
                return lines.map((line) => words(line) + (line.matches('.latest') ? ', latest' : ''));
                """);
    }
}
