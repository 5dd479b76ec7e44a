package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.timer.Timers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests the layout of the Actuator page while every table contains rows with long keys. */
class DashboardTests {

    private static final String LONG_KEY = "<img>" + "0123456789abcdef".repeat(8);

    /** A script that returns the elements that overflow the window or clip their own content. */
    private static final String FIND_CLIPPED_ELEMENTS = """
            return [...document.querySelectorAll('body, main :not(thead, thead *, svg *)')]
              .filter((node) => node.checkVisibility() && !node.matches('.edge'))
              .filter((node) => node.getBoundingClientRect().right > innerWidth
                || (node.clientWidth > 0 && node.scrollWidth > node.clientWidth + 1))
              .map((node) => node.outerHTML.slice(0, 100));""";

    /** A script that returns the texts whose WCAG 2 contrast ratio is below 4.5. */
    private static final String FIND_LOW_CONTRAST_TEXT = """
            const luminance = (color) => color.match(/\\d+/g).slice(0, 3).map((part) => part / 255)
              .map((part) => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4))
              .reduce((sum, part, index) => sum + part * [0.2126, 0.7152, 0.0722][index], 0.05);
            const background = (node) => {
              const color = getComputedStyle(node).backgroundColor;
              return color.startsWith('rgba') ? background(node.parentElement) : color;
            };
            return [...document.querySelectorAll('body *')].filter((node) => node.innerText && node.checkVisibility())
              .filter((node) => Math.abs(Math.log(luminance(getComputedStyle(node).color) / luminance(background(node)))) < Math.log(4.5))
              .map((node) => node.innerText);""";

    private static BusyShop shop;

    private final ActuatorPage page = new ActuatorPage();

    static class Reminders {

        static final Queue<String> SENT = new ConcurrentLinkedQueue<>();

        @CausalListener(topic = "reminders", oncePerApplication = true)
        public void send(String seat) {
            SENT.add(seat);
        }
    }

    @BeforeAll
    static void startShop() {
        shop = new BusyShop(Reminders.class);
        shop.holdOrderLock(LONG_KEY);
        LockOptions shortWait = LockOptions.defaults().withWaitAtMost(Duration.ofSeconds(3));
        assertThatExceptionOfType(LockNotAcquiredException.class)
                .isThrownBy(() -> shop.locks(2).acquire(Resource.of("order", LONG_KEY), shortWait));
        shop.exhaustPermits(LONG_KEY);
        shop.simulateBankFailure(LONG_KEY);
        shop.queueOperations(LONG_KEY);
        shop.instance(2).getBean(CacheManager.class).getCache(LONG_KEY);
        shop.instance(1).getBean(CacheManager.class).getCache(LONG_KEY).clear();
        shop.instance(1).getBean(CrossInstanceSynchronizer.class).publish("invoices", LONG_KEY);
        setTimer(LONG_KEY);
    }

    private static void setTimer(String id) {
        shop.instance(2).getBean(Timers.class).publishAfter("reminders", id, id, Duration.ofHours(1));
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    @BeforeEach
    void openPage() {
        page.open(shop.instance(1));
        page.awaitText("problems", "has been held by web-2.*2 callers.*is stuck.*stored dead letter.*1 dead letter");
        page.awaitText("permits", "2 of 2 1");
        page.awaitText("timers", LONG_KEY + " reminders .* in \\d+ min");
    }

    @AfterEach
    void closePage() {
        page.close();
    }

    @Test
    void cachesShowEvictionsAndClears() {
        page.awaitText("caches", "web-1 1 0 0 requested: 1.*web-2 0 1 0 requested: 1");
    }

    @Test
    void oneSearchFindsEverythingAboutAnOrder() {
        page.find("#search").sendKeys(LONG_KEY, Keys.ENTER);

        page.awaitText("verdict", "\\d+ results for “<img>");
        assertThat(List.of(
                        "locks",
                        "permits",
                        "durableOperations",
                        "foundOperations",
                        "messages",
                        "storedDeadLetters",
                        "deadLetters",
                        "timers",
                        "events"))
                .allSatisfy(card -> assertThat(page.text(card)).as(card).contains(LONG_KEY));
        assertThat(page.text("messages")).contains("courier");
        assertThat(page.text("foundOperations")).contains("running", "failed");
        assertThat(page.text("navigation")).doesNotContain("Jobs", "Caches");
        assertThat(page.findAll("img")).isEmpty();
        page.emulateScreen(390, 800, "dark");
        assertThat(page.executeScript(FIND_CLIPPED_ELEMENTS)).isEqualTo(List.of());
        assertThat(page.executeScript(FIND_LOW_CONTRAST_TEXT)).isEqualTo(List.of());
    }

    @Test
    void chartOfFailuresLeadsToThem() {
        page.awaitText("chart-failures", "Show");

        page.find("#chart-failures button").sendKeys(Keys.ENTER);

        page.awaitText("foundOperations", LONG_KEY + ".* failed");
        assertThat(page.text("foundOperations")).doesNotContain("running", "succeeded");
        assertThat(List.of("durableOperations", "storedDeadLetters", "deadLetters"))
                .allSatisfy(card -> assertThat(page.text(card)).as(card).contains(LONG_KEY));
        assertThat(page.text("navigation")).doesNotContain("Jobs", "Timers");
    }

    @Test
    void currentOperationsShowTheirPriority() {
        page.awaitText("operations", "running medium");
    }

    @Test
    void searchReachesBeyondTheDisplayedRowsOfAnotherInstance() throws InterruptedException {
        for (int i = 0; i < 20; i++) {
            shop.instance(3)
                    .getBean(AtomicOperationExecutor.class)
                    .execute(Operation.of("pack", context -> "done").withId("box-" + i));
            shop.locks(3).run(Resource.of("shelf", "box-" + i), lease -> {});
        }

        page.find("#search").sendKeys("box-0");

        page.awaitText("foundOperations", "pack box-0 web-3 succeeded");
        page.awaitText("endedLocks", "shelf box-0 web-3 .* released");
        assertThat(page.text("verdict")).startsWith("2 results");
    }

    @Test
    void deadLetterShowsKeyTypeAndPayload() {
        page.awaitText("storedDeadLetters", "OrderPaid, key " + LONG_KEY + " \\{.*\"cents\":4990");
    }

    @Test
    void heldLocksLeaveOutThoseOfTheStarter() {
        page.awaitText("leaders", "billing web");

        assertThat(page.findAll("#instances td[data-label='Held locks']").stream()
                        .mapToInt(cell -> Integer.parseInt(cell.getText()))
                        .sum())
                .isEqualTo(page.findAll("#locks article").size());
    }

    @Test
    void schedulesAreShownInWords() {
        page.awaitText("scheduledJobs", "every 1 min.*every day at 03:00");
    }

    @Test
    void timerIsFoundFiredAndCancelled() {
        Timers timers = shop.instance(2).getBean(Timers.class);
        setTimer("seat 17");
        page.find("#search").sendKeys("seat 17");
        page.awaitText("timers", "Actions seat 17 reminders");

        page.clickAndConfirm("timers");
        page.awaitText("timers", "^$");
        ActuatorPage.awaitPage().untilAsserted(() -> assertThat(Reminders.SENT).containsExactly("seat 17"));

        setTimer("seat 17");
        page.awaitText("timers", "seat 17");
        page.clickAndConfirm("timers button +");
        page.awaitText("outcome", "The timer is cancelled");
        assertThat(timers.cancel("reminders", "seat 17")).isFalse();
    }

    @Test
    void timerThatCannotFireIsReportedAsLate() {
        ApplicationContext instance = shop.instance(2);

        TransactionTemplate transaction = new TransactionTemplate(instance.getBean(PlatformTransactionManager.class));
        transaction.executeWithoutResult(status -> {
            // With this row locked, no instance fires
            instance.getBean(JdbcTemplate.class)
                    .queryForList("select 1 from coordination_outbox_cursor where kind = 'TIMERS' for update");
            CompletableFuture.runAsync(() -> instance.getBean(Timers.class)
                            .publishAt("reminders", "seat 18", "", Instant.now().minusSeconds(600)))
                    .join();

            page.awaitText("problems", "A timer of the topic \"reminders\" is due, but has not fired");
            page.awaitText("timers", "seat 18 reminders .* 1\\d min late");
            assertThat(instance.getBean(Timers.class).cancel("reminders", "seat 18"))
                    .isTrue();
        });
    }

    @Test
    void chartsAndContendedLocksCoverAllInstances() {
        page.awaitText("chart-waiters", "Waiters 3 now");
        page.awaitText("chart-queued", "Queued operations 2 now");
        page.awaitText("contendedLocks", "order " + LONG_KEY + " [\\d.]+ (s|min) 3 .* 1");

        assertThat(page.findAll("#charts svg"))
                .hasSize(6)
                .allSatisfy(chart -> assertThat(chart.getAccessibleName()).contains("in the last 15 minutes"));
        assertThat(page.findAll("img")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {390, 850, 1160})
    void nothingIsCutOff(int width) {
        page.emulateScreen(width, 800, "light");
        page.executeScript("document.querySelectorAll('details').forEach((details) => { details.open = true; })");

        assertThat(page.findAll("main table"))
                .hasSize(13)
                .allSatisfy(table -> assertThat(table.getAriaRole()).isEqualTo("table"));
        assertThat(page.executeScript(FIND_CLIPPED_ELEMENTS)).isEqualTo(List.of());
    }

    @Test
    void allTextHasSufficientContrast() {
        for (String scheme : List.of("light", "dark")) {
            page.emulateScreen(1366, 800, scheme);
            assertThat(page.executeScript(FIND_LOW_CONTRAST_TEXT)).as(scheme).isEqualTo(List.of());
        }
    }

    @Test
    void refreshKeepsFocusAndOpenDetails() {
        page.find("#problems summary").sendKeys(Keys.ENTER);

        page.awaitText("problems", "Stack \\S+CompletableFuture.join");
        assertThat(page.executeScript("return document.activeElement.textContent"))
                .isEqualTo("Details");
    }

    @Test
    void navigationLinksToEachSection() {
        assertThat(page.text("navigation"))
                .matches("Overview Problems ?\\d+ Locks Jobs Operations Messages Timers Caches Instances Events");

        page.find("a[href='#messages-section']").sendKeys(Keys.ENTER);
        assertThat(page.executeScript("return document.querySelector(':target h2').textContent"))
                .isEqualTo("Messages");
    }

    @Test
    void eventReportedByAllInstancesIsShownOnce() {
        page.awaitText(
                "events",
                "bookkeeper failed to handle a message of invoices[^.]*\\. [\\d.]+ (ms|s|min) ago all instances");

        assertThat(page.text("events")).containsOnlyOnce("bookkeeper");
    }

    @Test
    void readOnlyPageNamesEndpointsInsteadOfButtons() {
        assertThat(page.text("problems")).contains("Release by force").doesNotContain("lockrelease");

        page.open(shop.instance(3));
        page.awaitText("problems", "restart web-2, or enable and call the Actuator endpoint lockrelease on web-2");
        assertThat(page.findAll("#problems button")).isEmpty();
        assertThat(List.of(page.text("problems"), page.text("seen")))
                .allMatch(text -> text.contains("coordination.page.actions=true"));
        assertThat(page.findAll("#durableListeners th"))
                .extracting(WebElement::getText)
                .contains("Dead letters")
                .doesNotContain("Actions", "State");
    }
}
