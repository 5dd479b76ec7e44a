package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.sample.BoxOfficeCluster;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.client.RestTestClient;

@BrowserTest
class InstanceCardsTests {

    private static final String LOCK_BUTTONS = ":is(#hold, .ticket .action)";

    @Autowired
    RestTestClient http;

    @Autowired
    BoxOfficeCluster cluster;

    @Test
    void threeInstancesAreUp(BoxOfficePage page) {
        page.eventually()
                .untilAsserted(() -> assertThat(instanceStates(page))
                        .containsExactly("box-a up, serves this page", "box-b up", "box-c up"));
    }

    @Test
    void namesLeaderAndHoldersWithoutIncarnations(BoxOfficePage page) {
        try (var held = new HeldSeat(lockManager("box-b"), new BoxOfficeApi(http).eveningSeatId(82), 0)) {
            page.eventually().untilAsserted(() -> {
                assertThat(page.text("#instances")).containsOnlyOnce("leader of expiry");
                assertThat(page.lockText(held.title())).contains("by box-b");
            });

            assertThat(page.text("body")).doesNotContainPattern("incarnation|term \\d|box-[abc]/\\d");
            assertThat(page.lockText("leader expiry")).isEmpty();
        }
    }

    @Test
    void showsWhyAnInstanceIsGone(BoxOfficePage page) {
        modifyResponses(page, """
                for (const { report } of all) {
                  Object.assign(report.peers.members.find(({ node }) => node === 'box-c') ?? {}, { state: 'gone', problem: 'connection refused' });
                }
                all[2].report = null;""");

        page.eventually().untilAsserted(() -> {
            assertThat(instanceStates(page)).containsExactly("box-a up, serves this page", "box-b up", "box-c gone");
            assertThat(page.text("#instances :nth-child(3) .role")).isEqualTo("no response");
            assertThat(page.text("#instances :nth-child(3) .problems"))
                    .isEqualTo("seen from box-a: connection refused · seen from box-b: connection refused");
        });
    }

    @Test
    void disablesLockButtonsWhileRecovering(BoxOfficePage page) {
        page.eventually()
                .untilAsserted(() -> assertThat(page.count(LOCK_BUTTONS + "[aria-disabled=false]"))
                        .isEqualTo(3));

        modifyResponses(page, "all[0].ready = false; all[0].report.peers.state = 'recovering';");

        page.eventually().untilAsserted(() -> {
            assertThat(page.text("#instances :first-child .role")).startsWith("cannot vote yet");
            assertThat(page.text("#rush-hint")).contains("Locks will be available in a moment");
            assertThat(page.count(LOCK_BUTTONS + "[aria-disabled=true]")).isEqualTo(3);
        });
    }

    @Test
    void fallsBackToReadinessWithoutPeerData(BoxOfficePage page) {
        modifyResponses(
                page, "all.forEach(({ report }) => delete report.peers); all[2].report = null; all[2].ready = false;");

        page.eventually().untilAsserted(() -> {
            assertThat(instanceStates(page)).containsExactly("box-a up, serves this page", "box-b up", "box-c gone");
            assertThat(page.text("#instances :nth-child(2) .role")).startsWith("ready");
        });
    }

    @Test
    void linksToPagesOfOtherInstances(BoxOfficePage page) {
        page.click("#instances a");

        page.eventually().untilAsserted(() -> {
            assertThat(page.text("#self")).isEqualTo("box-b");
            assertThat(instanceStates(page)).containsExactly("box-a up", "box-b up, serves this page", "box-c up");
        });
    }

    @Test
    void showsHolderAndWaitersOfAllInstances(BoxOfficePage page) {
        long seatId = new BoxOfficeApi(http).eveningSeatId(81);
        try (var held = new HeldSeat(lockManager("box-b"), seatId, 1)) {
            held.addWaiters(lockManager("box-c"), 2);
            page.eventually()
                    .untilAsserted(() -> assertThat(page.lockText(held.title()))
                            .contains("3 waiting", "by box-b", "1 at box-b, 2 at box-c"));
            assertThat(page.count("#evening #seat-" + seatId + ".locked")).isEqualTo(1);
        }
    }

    private DistributedLockManager lockManager(String nodeId) {
        return cluster.instance(nodeId).getBean(DistributedLockManager.class);
    }

    /** Applies the script to each later response of api/instances before the page sees it. */
    private static void modifyResponses(BoxOfficePage page, String script) {
        page.executeScript("""
                const originalFetch = window.fetch;
                const change = new Function('all', arguments[0]);
                window.fetch = async (path, options) => {
                  const response = await originalFetch(path, options);
                  if (path !== 'api/instances') {
                    return response;
                  }
                  const all = await response.json();
                  change(all);
                  return Response.json(all);
                };
                """, script);
    }

    private static List<String> instanceStates(BoxOfficePage page) {
        return page.executeScript("""
                const cards = [...document.querySelectorAll('.instance-head')];
                return cards.map((card) => [...card.children].map((part) => part.innerText).join(' '));
                """);
    }
}
