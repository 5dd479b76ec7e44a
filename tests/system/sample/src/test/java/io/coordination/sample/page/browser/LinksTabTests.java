package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.BoxOfficeCluster;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.client.RestTestClient;

@BrowserTest
class LinksTabTests {

    private static final List<String> INSTANCES = List.of("box-a", "box-b", "box-c");

    @Autowired
    RestTestClient http;

    @Autowired
    BoxOfficeCluster cluster;

    @AfterEach
    void reconnectAll() {
        INSTANCES.forEach(instance -> new BoxOfficeApi(http).post("/api/links/" + instance + "/cut?seconds=0"));
    }

    @Test
    void anotherInstanceLeadsWhileTheLeaderIsCutOff(BoxOfficePage page) {
        page.openTab("links");
        awaitAllConnected(page);

        page.click("#cut");

        page.eventually().until(() -> page.text("#cut").startsWith("Reconnect"));
        String cutOff = page.texts("#network [data-role='cut off'] .name").get(0);
        page.eventually().untilAsserted(() -> {
            assertThat(page.text("#leader")).endsWith(" is the leader.").doesNotContain(cutOff);
            assertThat(page.texts("#network .link text")).hasSize(3).containsOnlyOnce("up");
            assertThat(page.texts("[data-instance=" + cutOff + "] li"))
                    .anyMatch(line -> line.matches(cutOff + " (RECONNECTING|FAILED)"))
                    .anyMatch(line -> line.endsWith("(last known)"))
                    .noneMatch(line -> line.endsWith(" UP"));
            assertThat(page.count("#instances [data-state=up]")).isEqualTo(2);
            assertThat(page.text("#cut-hint")).isEmpty();
        });

        page.click("#cut");

        awaitAllConnected(page);
        // The dashboard counts the lost lease of the leader as a failure, so it also lists it
        assertThat(cluster.get(cutOff, "/actuator/coordinationpage?search=is:failed")
                        .at("/found/endedLocks")
                        .valueStream())
                .anyMatch(lease -> lease.path("name").asString().equals("leader"));

        // A short cut ends by itself
        new BoxOfficeApi(http).post("/api/links/" + cutOff + "/cut?seconds=1");
        page.eventually()
                .until(() ->
                        !cluster.get(cutOff, "/api/links/own").path("cutOff").asBoolean());
        awaitAllConnected(page);
    }

    @Test
    void unknownInstanceIsRefused() {
        http.post().uri("/api/links/box-z/cut").exchange().expectStatus().isNotFound();
    }

    private void awaitAllConnected(BoxOfficePage page) {
        page.eventually().untilAsserted(() -> {
            assertThat(page.texts("#network .link text")).containsExactly("up", "up", "up");
            assertThat(page.texts("#link-views li"))
                    .filteredOn(line -> line.endsWith(" CONNECTED"))
                    .hasSize(9);
            assertThat(page.text("#leader")).endsWith(" is the leader.");
            assertThat(cluster.get("box-a", "/api/instances").findValuesAsString("ready"))
                    .containsOnly("true");
        });
    }
}
