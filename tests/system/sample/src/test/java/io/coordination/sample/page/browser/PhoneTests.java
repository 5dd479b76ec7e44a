package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.AtomicOperationExecutor;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.client.RestTestClient;

@BrowserTest
class PhoneTests {

    private static final String CODE_FOLLOWS_RESULTS = """
            const tops = (css) => [...document.querySelectorAll(`main > :not([hidden]) ${css}`)]
              .map((node) => node.getBoundingClientRect().top);
            return Math.min(...tops('.listing')) > Math.max(...tops('.panel'));
            """;

    @Autowired
    RestTestClient http;

    @Autowired
    DistributedLockManager locks;

    @Autowired
    AtomicOperationExecutor operations;

    @ParameterizedTest
    @ValueSource(ints = {320, 390})
    void nothingIsCutOff(int width, BoxOfficePage page) {
        page.setViewport(width, 740);
        try (var busyPage = new BusyPage(new BoxOfficeApi(http), locks, operations)) {
            busyPage.awaitFilled(page);

            for (String tab : BoxOfficePage.TABS) {
                page.openTab(tab);
                List<Long> widths = page.executeScript(
                        "const { clientWidth, scrollWidth } = document.documentElement; return [clientWidth, scrollWidth]");
                assertThat(widths).containsExactly((long) width, (long) width);
                assertThat(page.<List<String>>runWithScriptFile("reach.js", "return overflowing()"))
                        .isEmpty();
                assertThat(page.<Boolean>executeScript(CODE_FOLLOWS_RESULTS))
                        .as(tab)
                        .isTrue();
            }
        }
    }

    @Test
    void everyControlCanBeTapped(BoxOfficePage page) {
        page.setViewport(360, 740);

        for (String tab : BoxOfficePage.TABS) {
            page.openTab(tab);
            assertThat(page.<List<String>>runWithScriptFile("reach.js", "return untappable()"))
                    .isEmpty();
        }
        page.openTab("rush");
        page.enterText("#buyers", "8");
        page.enterText("#seats", "6");
        page.click("#with-lock .action");
        page.eventually()
                .untilAsserted(
                        () -> assertThat(page.text("#rush-news")).isEqualTo("0 seats sold twice, 6 tickets sold."));
    }
}
