package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.AtomicOperationExecutor;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.client.RestTestClient;

@BrowserTest
class ColorTests {

    /** The minimum of WCAG 2 level AA for normal text. It is applied to large text too. */
    private static final double MIN_CONTRAST = 4.5;

    @Autowired
    RestTestClient http;

    @Autowired
    DistributedLockManager locks;

    @Autowired
    AtomicOperationExecutor operations;

    @ParameterizedTest
    @ValueSource(strings = {"light", "dark"})
    void allTextHasEnoughContrast(String scheme, BoxOfficePage page) {
        page.setColorScheme(scheme);
        try (var busy = new BusyPage(new BoxOfficeApi(http), locks, operations)) {
            busy.awaitFilled(page);
            page.executeScript("document.querySelectorAll('main > section').forEach((tab) => (tab.hidden = false))");

            List<Map<String, Object>> texts = page.runWithScriptFile("colors.js", "showRareStates(); return texts()");
            assertThat(texts)
                    .extracting(text -> text.get("text"))
                    .contains(
                            "Box office",
                            "seats sold twice",
                            "2 waiting",
                            "released",
                            "rare",
                            "The books balance:",
                            "undone",
                            "45 € refunded",
                            "rolled back",
                            "Connection states",
                            "Hold a seat’s lock for 10 s");
            assertThat(texts.stream()
                            .filter(text -> contrast(text) < MIN_CONTRAST)
                            .map(text -> text.get("place") + " in " + text.get("color") + ": " + contrast(text))
                            .distinct())
                    .isEmpty();
        }
    }

    @Test
    void followsPreferredColorScheme(BoxOfficePage page) {
        page.setColorScheme("light");
        assertThat(luminance(page, "backgroundColor")).isGreaterThan(0.7);
        assertThat(luminance(page, "color")).isLessThan(0.1);

        page.setColorScheme("dark");
        assertThat(luminance(page, "backgroundColor")).isLessThan(0.1);
        assertThat(luminance(page, "color")).isGreaterThan(0.7);
    }

    private static double contrast(Map<String, Object> text) {
        return ((Number) text.get("contrast")).doubleValue();
    }

    private static double luminance(BoxOfficePage page, String property) {
        Number luminance = page.runWithScriptFile(
                "colors.js", "return luminance(rgba(getComputedStyle(document.body)[arguments[0]]))", property);
        return luminance.doubleValue();
    }
}
