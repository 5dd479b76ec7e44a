package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.instance.Instances;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.client.RestTestClient;

@BrowserTest
class KeyboardTests {

    /** The minimum contrast of a focus indicator in WCAG 2. */
    private static final double MIN_FOCUS_CONTRAST = 3;

    @Autowired
    RestTestClient http;

    @Autowired
    Instances instances;

    BoxOfficeApi api;

    @BeforeEach
    void createApiClient() {
        api = new BoxOfficeApi(http);
    }

    @ParameterizedTest
    @ValueSource(strings = {"light", "dark"})
    void tabReachesAllControlsWithVisibleFocus(String scheme, BoxOfficePage page) {
        page.setColorScheme(scheme);

        for (String tab : BoxOfficePage.TABS) {
            page.openTab(tab);
            // Makes the Tab key begin at the top of the page
            page.executeScript("document.body.tabIndex = -1; document.body.focus(); scrollTo(0, 0)");

            assertThat(tabStops(page)).isEqualTo(expectedTabStops(tab));
            // Every control is a tab stop. The seats share one stop, and arrow keys move between them
            assertThat(page.<List<String>>runWithScriptFile("focus.js", "return targets()"))
                    .containsExactlyInAnyOrderElementsOf(expectedTabStops(tab));
        }
    }

    @Test
    void skipLinkJumpsToContent(BoxOfficePage page) {
        page.setViewport(1280, 400);
        page.press(Keys.TAB);
        assertThat(page.focusedSelector()).isEqualTo("a[href='#content']");

        page.press(Keys.ENTER);

        page.eventually().untilAsserted(() -> {
            assertThat(page.count("#content:target")).isEqualTo(1);
            assertThat(page.<Number>executeScript(
                                    "return document.getElementById('content').getBoundingClientRect().top")
                            .doubleValue())
                    .isBetween(-1.0, 1.0);
        });
        page.press(Keys.TAB);
        assertThat(page.focusedSelector()).isEqualTo("#buyers");
    }

    @Test
    void rushCanBeStartedByKeyboardWithoutLosingFocus(BoxOfficePage page) {
        page.executeScript("document.querySelector('.tabs a:last-child').focus()");
        page.press(Keys.TAB, "8", Keys.TAB, "6", Keys.TAB);
        page.runWhenEnabled("#without-lock .action", () -> page.press(Keys.ENTER));
        awaitRush(page, "WITHOUT_LOCK", "#without-lock");

        page.runWhenEnabled("#with-lock .action", () -> page.press(Keys.TAB, Keys.SPACE));
        awaitRush(page, "WITH_LOCK", "#with-lock");
        assertThat(page.text("#rush-news")).isEqualTo("0 seats sold twice, 6 tickets sold.");
    }

    @Test
    void seatCanBeReservedByKeyboard(BoxOfficePage page) {
        page.openTab("purchases");
        String firstSeatSelector = seatSelector(0);
        page.executeScript("document.getElementById('buyer').focus()");
        page.press(Keys.TAB);
        assertThat(page.focusedSelector()).isEqualTo(firstSeatSelector);

        assertThat(focusAfter(page, Keys.ARROW_UP)).isEqualTo(firstSeatSelector);
        assertThat(focusAfter(page, Keys.ARROW_LEFT)).isEqualTo(firstSeatSelector);
        assertThat(focusAfter(page, Keys.ARROW_RIGHT)).isEqualTo(seatSelector(1));
        assertThat(focusAfter(page, Keys.ARROW_DOWN)).isEqualTo(seatSelector(13));
        assertThat(focusAfter(page, Keys.ARROW_LEFT)).isEqualTo(seatSelector(12));
        assertThat(focusAfter(page, Keys.ARROW_UP)).isEqualTo(firstSeatSelector);
        assertThat(focusAfter(page, Keys.ARROW_DOWN)).isEqualTo(seatSelector(12));

        page.press(Keys.ENTER);
        assertThat(page.count(seatSelector(12) + "[aria-pressed=true]")).isEqualTo(1);
        assertThat(page.text("#choice")).isEqualTo("Seat B1 is free.");

        page.press(Keys.TAB, Keys.TAB, Keys.SPACE);
        page.eventually().untilAsserted(() -> {
            assertThat(page.text("#choice")).isEqualTo("Seat B1 is reserved for you for 2 minutes.");
            assertThat(page.count("#reserve[aria-disabled=true]")).isEqualTo(1);
            assertThat(page.count("#release[aria-disabled=false]")).isEqualTo(1);
        });
        assertThat(page.focusedSelector()).isEqualTo("#reserve");
        page.press(Keys.SPACE);
        assertThat(page.text("#choice")).isEqualTo("Seat B1 is reserved for you for 2 minutes.");

        page.press(Keys.TAB, Keys.TAB, Keys.SPACE);
        page.eventually().untilAsserted(() -> assertThat(page.text("#choice")).isEqualTo("Seat B1 is free again."));
    }

    private List<String> expectedTabStops(String tab) {
        List<String> stops = new ArrayList<>(
                List.of("a[href='#content']", "#dashboard", linkSelector("box-b"), linkSelector("box-c")));
        BoxOfficePage.TABS.forEach(name -> stops.add("a[href='#" + name + "']"));
        stops.addAll(
                switch (tab) {
                    case "rush" ->
                        List.of(
                                "#buyers",
                                "#seats",
                                "#without-lock button.action",
                                "#with-lock button.action",
                                "a[href='actuator/metrics/coordination.lock.acquire?tag=name:seat']",
                                "#hold");
                    case "purchases" ->
                        List.of("#buyer", seatSelector(0), "#fault", "#reserve", "#buy", "#release", "#crash");
                    case "queue" -> List.of("#print", "a[href='actuator/metrics/coordination.operation.queued']");
                    case "order" -> List.of("#ask", "#ask-listener", "#delay");
                    case "state" -> List.of("#expired-card", "#no-paper", "#pay", "#pay-twice", "#refund");
                    default -> List.of("#cut");
                });
        stops.add("a[href='actuator/coordination']");
        return stops;
    }

    /** Tabs through the page, checks that each focus indicator is visible, and returns the stops. */
    private static List<String> tabStops(BoxOfficePage page) {
        List<String> tabStops = new ArrayList<>();
        for (TabStop stop = pressTab(page);
                !stop.selector().equals("body") && tabStops.size() < 50;
                stop = pressTab(page)) {
            assertThat(stop.contrast())
                    .as("focus contrast of " + stop.selector())
                    .isGreaterThanOrEqualTo(MIN_FOCUS_CONTRAST);
            tabStops.add(stop.selector());
        }
        return tabStops;
    }

    private static TabStop pressTab(BoxOfficePage page) {
        page.press(Keys.TAB);
        return new TabStop(
                page.focusedSelector(),
                page.<Number>runWithScriptFile("colors.js", "return focusContrast()")
                        .doubleValue());
    }

    private record TabStop(String selector, double contrast) {}

    private void awaitRush(BoxOfficePage page, String kind, String panelSelector) {
        page.eventually().untilAsserted(() -> {
            assertThat(page.count(panelSelector + " [aria-disabled=false]")).isEqualTo(1);
            assertThat(page.text("#rush-news")).endsWith(" tickets sold.");
            assertThat(api.latestRush().path("kind").asString()).isEqualTo(kind);
            assertThat(api.latestRush().path("buyers").asInt()).isEqualTo(8);
            assertThat(api.latestRush().path("seats").asInt()).isEqualTo(6);
        });
        assertThat(page.focusedSelector()).isEqualTo(panelSelector + " button.action");
    }

    private static String focusAfter(BoxOfficePage page, Keys key) {
        page.press(key);
        return page.focusedSelector();
    }

    /** The selector of the link to another instance. The link uses the host name of the current page. */
    private String linkSelector(String nodeId) {
        return "a[href='" + instances.address(nodeId, "/").toString().replace("localhost", "127.0.0.1") + "']";
    }

    private String seatSelector(int seatIndex) {
        return "#seat-" + api.eveningSeatId(seatIndex);
    }
}
