package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockStatus;
import io.coordination.lock.Resource;
import io.coordination.sample.Trio;
import io.coordination.shop.Reminders;
import io.coordination.shop.Shop;
import io.coordination.shop.Shop.Payments;
import io.coordination.shop.Tickets;
import io.coordination.spring.autoconfigure.DeadlockDetectionAutoConfiguration;
import io.coordination.test.network.Wires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Incidents on three instances, found and solved on the page of the starter, at a management port under a path prefix. Pictures go to
 * {@code target}. The third instance hides data.
 */
class IncidentTests {
    private static final Map<String, ConfigurableApplicationContext> WEB = new TreeMap<>();
    private static final ExecutorService THREADS =
            Executors.newCachedThreadPool(new CustomizableThreadFactory("http-"));
    private static Wires wires;

    private final ChromeDriver browser = BrowserExtension.chromium().driver();
    private final CompletableFuture<Void> bank = new CompletableFuture<>();

    @BeforeAll
    static void startAll() {
        Map<String, Integer> ports = new TreeMap<>();
        List.of("web-1", "web-2", "web-3").forEach(node -> ports.put(node, Trio.FREE.next()));
        wires = new Wires(ports, Trio.FREE);
        for (String node : ports.keySet()) {
            var application = new SpringApplicationBuilder(Shop.class)
                    .properties(
                            "spring.config.name=shop",
                            "spring.sql.init.mode=never",
                            "spring.datasource.url=jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1",
                            "server.port=0",
                            "management.server.port=0",
                            "management.server.base-path=/inside",
                            "management.endpoints.web.exposure.include=coordinationpage",
                            "coordination.store=jdbc",
                            "coordination.node-id=" + node,
                            "coordination.peers.secret=a secret for tests only",
                            "coordination.election.groups.billing.priority=0",
                            // Otherwise a deadlock would be broken before the page can show it
                            "spring.autoconfigure.exclude=" + DeadlockDetectionAutoConfiguration.class.getName(),
                            "coordination.page.slow=1s",
                            "coordination.page.actions=true",
                            "coordination.page.hide-data=" + node.equals("web-3"));
            ports.forEach((other, port) -> application.properties("coordination.peers.members." + other
                    + "=ws://127.0.0.1:" + (other.equals(node) ? port : wires.port(node, other))));
            WEB.put(node, application.run("--spring.application.version=2.4.1"));
        }
    }

    @AfterAll
    static void stopAll() {
        WEB.values().forEach(ConfigurableApplicationContext::close);
        wires.close();
        THREADS.shutdown();
    }

    @BeforeEach
    void openAQuietPage() {
        browser.get("about:blank");
        new Complaints(browser).sinceLastAsked();
        screen(1100, "light");
        open("web-1");
        awaitText("verdict", "No problems");
    }

    @AfterEach
    void theBrowserHasNoComplaint() {
        bank.complete(null);
        wires.heal();
        Payments.DONE.clear();
        browser.get("about:blank");
        browser.executeCdpCommand("Emulation.clearDeviceMetricsOverride", Map.of());
        browser.executeCdpCommand("Emulation.setEmulatedMedia", Map.of());
        assertThat(new Complaints(browser).sinceLastAsked()).isEmpty();
    }

    private void open(String node) {
        browser.get("http://127.0.0.1:" + WEB.get(node).getEnvironment().getProperty("local.management.port")
                + "/inside/actuator/coordinationpage");
    }

    private void screen(int width, String scheme) {
        browser.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 950, "deviceScaleFactor", 1, "mobile", false));
        browser.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(60));
    }

    private void awaitText(String id, String pattern) {
        soon().untilAsserted(() -> {
            browser.executeScript("return document.getElementById('search').onchange()");
            assertThat(browser.findElement(By.id(id)).getText()).containsPattern(pattern);
        });
    }

    /** By the keyboard: the question begins at "Cancel". */
    private void act(String section) {
        browser.findElement(By.cssSelector("#" + section + " button")).sendKeys(Keys.ENTER);
        assertThat(browser.switchTo().activeElement().getText()).isEqualTo("Cancel");
        browser.switchTo().activeElement().sendKeys(Keys.TAB);
        browser.switchTo().activeElement().sendKeys(Keys.ENTER);
    }

    private void picture(String name) throws IOException {
        Files.write(Path.of("target", name + ".png"), browser.getScreenshotAs(OutputType.BYTES));
    }

    private static DistributedLockManager locks(String node) {
        return WEB.get(node).getBean(DistributedLockManager.class);
    }

    private static Future<?> charge(String node, String order, CompletableFuture<?> answer) {
        return THREADS.submit(() -> WEB.get(node).getBean(Payments.class).charge(order, answer));
    }

    private List<Future<?>> hang(String order) {
        charge("web-2", order, bank);
        soon().until(() -> locks("web-2")
                .status(Resource.of("order", order))
                .map(LockStatus::held)
                .isPresent());
        return Stream.of("web-1", "web-1", "web-3")
                .<Future<?>>map(node -> charge(node, order, CompletableFuture.completedFuture(null)))
                .toList();
    }

    @Test
    void aLockOfAThreadThatHangs() throws Exception {
        charge("web-1", "7", CompletableFuture.completedFuture(null)).get();
        List<Future<?>> waiters = hang("7");
        awaitText("problems", "order 7 is held by web-2 for \\d+ s, its thread stands in Payments.charge; 3 wait");
        awaitText("verdict", "1 problem");
        browser.findElement(By.cssSelector("#problems summary")).sendKeys(Keys.ENTER);
        awaitText(
                "problems",
                "(?s)Token.*Thread.*Transaction\\s+\\S+Payments.charge\\s+Stack\\s+\\S+CompletableFuture.join.*History.*web-1");
        picture("page-lock");
        act("problems");
        soon().until(() -> waiters.stream().allMatch(Future::isDone));
        awaitText("timeline", "anonymous ordered release of order");
    }

    @Test
    void twoThreadsThatWaitForEachOtherOnAPhone() throws IOException {
        CyclicBarrier both = new CyclicBarrier(2);
        LockOptions patient = LockOptions.defaults().withWaitAtMost(Duration.ofMinutes(5));
        List<Future<Boolean>> transfers = Stream.of(2, 3)
                .map(own -> THREADS.submit(() -> locks("web-" + own)
                        .call(Resource.of("account", "" + own), patient, lease -> {
                            both.await();
                            return locks("web-" + own)
                                    .call(Resource.of("account", "" + (5 - own)), patient, second -> true);
                        })))
                .toList();
        screen(375, "dark");
        awaitText("problems", "Threads wait for each other: .*web-2 holds account 2 and waits for account 3");
        awaitText("verdict", "1 problem");
        assertThat(browser.executeScript("return document.documentElement.scrollWidth"))
                .isEqualTo(375L);
        picture("page-deadlock");
        act("problems");
        soon().until(() -> transfers.stream().allMatch(Future::isDone));
    }

    @Test
    void anInstanceThatTheOthersCannotReach() {
        wires.silence("web-3");
        awaitText("instances", "(?s)web-2 answers 2.4.1.*web-3 does not answer");
        awaitText("problems", "web-3 cannot be reached by web-1, web-2");
        wires.heal();
        awaitText("verdict", "No problems");
    }

    @Test
    void aMessageThatFailsAgainAndAgain() {
        Payments.BANK_IS_DOWN.set(true);
        WEB.get("web-2").getBean(CrossInstanceSynchronizer.class).publish("invoices", "17");
        awaitText("problems", "(?s)(gave up 1 message of invoices.*){3}");
        awaitText("deadLetters", "The bank is down");
        Payments.BANK_IS_DOWN.set(false);
        for (String left : List.of("2 problems", "1 problem", "No problems")) {
            act("problems");
            awaitText("verdict", left);
        }
        soon().untilAsserted(() -> assertThat(Payments.DONE).containsExactly("booked 17", "booked 17", "booked 17"));
    }

    @Test
    void deadLettersAndTheBacklogOfADurableListener() throws IOException {
        try (ConfigurableApplicationContext web = startWithRefunds("web", Shop.class)) {
            CrossInstanceSynchronizer messages = web.getBean(CrossInstanceSynchronizer.class);
            browser.get("http://127.0.0.1:" + web.getEnvironment().getProperty("local.server.port")
                    + "/actuator/coordinationpage");
            try (ConfigurableApplicationContext worker = startWithRefunds("worker", Shop.class, Shop.Refunds.class)) {
                Payments.BANK_IS_DOWN.set(true);
                worker.getBean(CrossInstanceSynchronizer.class).publish("refunds", "<img src=x>");
                awaitText("problems", "cashier has 1 stored dead letter of refunds: .*The bank refuses <img src=x>");
                messages.publish("refunds", "2");
                awaitText("durableListeners", "cashier refunds once per application worker 0 2");
                assertThat(browser.findElements(By.tagName("img"))).isEmpty();
                picture("page-durable");
                act("storedDeadLetters td:last-child button +");
                awaitText("outcome", "1 dead letter was discarded");
                Payments.BANK_IS_DOWN.set(false);
                awaitText("problems", "cashier has 1 stored dead letter of refunds: .*The bank refuses 2");
                act("problems");
                soon().untilAsserted(() -> assertThat(Payments.DONE).containsExactly("paid 2"));
                awaitText("verdict", "No problems");
            }
            messages.publish("refunds", "3");
            awaitText("problems", "No running instance has the listener cashier of refunds; 1 message waits");
            act("durableListeners");
            awaitText("outcome", "The listener is retired");
            awaitText("durableListeners", "^(?s)(?!.*cashier)");
            browser.get("about:blank");
        }
    }

    @Test
    void stuckRollbacksOfAnInstanceThatHasGone() throws IOException {
        assertThat(browser.findElement(By.id("journal")).isDisplayed()).isFalse();
        Payments.BANK_IS_DOWN.set(true);
        try (ConfigurableApplicationContext worker = startWithRefunds("worker", Shop.class, Tickets.class)) {
            for (String order : List.of("<img src=x>", "order-2")) {
                assertThatThrownBy(() -> worker.getBean(Tickets.class).sell(order))
                        .hasMessage("No paper");
            }
        }
        try (ConfigurableApplicationContext web = startWithRefunds("web", Shop.class, Tickets.class)) {
            browser.get("http://127.0.0.1:" + web.getEnvironment().getProperty("local.server.port")
                    + "/actuator/coordinationpage");
            awaitText("problems", "^sell:<img src=x> is stuck.*The bank refuses <img src=x>");
            awaitText("durableOperations", "2 open, 2 of them stuck");
            assertThat(browser.findElements(By.tagName("img"))).isEmpty();
            picture("page-stuck");
            act("durableOperations td:last-child button +");
            assertThat(browser.findElement(By.id("consequence")).getDomProperty("textContent"))
                    .startsWith("sell:<img src=x>. The rollback will not run");
            awaitText("verdict", "1 problem");
            Payments.BANK_IS_DOWN.set(false);
            act("problems");
            awaitText("verdict", "No problems");
            awaitText("timeline", "web .* sell:order-2 was undone from the journal. It had begun on worker.");
            awaitText("instances", "(?s)Recovered operations.*web answers .* 1");
            assertThat(Payments.DONE).containsExactly("refunded order-2");
            browser.get("about:blank");
        }
    }

    @Test
    void aJobThatKeepsFailing() throws IOException {
        assertThat(browser.findElement(By.id("jobs")).isDisplayed()).isFalse();
        Payments.BANK_IS_DOWN.set(true);
        try (ConfigurableApplicationContext web = startWithRefunds("web", Shop.class, Reminders.class)) {
            browser.get("http://127.0.0.1:" + web.getEnvironment().getProperty("local.server.port")
                    + "/actuator/coordinationpage");
            awaitText("problems", "The job remind \\[<img src=x>] has failed 3 times in a row");
            picture("page-jobs");
            Payments.BANK_IS_DOWN.set(false);
            act("scheduledJobs td:last-child button +");
            awaitText("scheduledJobs", "idle .* on web, succeeded");
            browser.findElement(By.cssSelector("#scheduledJobs button")).sendKeys(Keys.ENTER);
            awaitText("history", "(?s)remind.*manual web .* m?s succeeded.*failed: java.lang.IllegalStateException");
            assertThat(browser.findElements(By.tagName("img"))).isEmpty();
            picture("page-job-history");
            browser.get("about:blank");
        }
    }

    /** Another application than the three instances, so that it can lose its only listener. */
    private static ConfigurableApplicationContext startWithRefunds(String node, Class<?>... sources) {
        return new SpringApplicationBuilder(sources)
                .properties(
                        "spring.config.name=shop",
                        "spring.sql.init.mode=never",
                        "spring.datasource.url=jdbc:h2:mem:refunds;DB_CLOSE_DELAY=-1",
                        "server.port=0",
                        "management.endpoints.web.exposure.include=coordinationpage",
                        "coordination.store=jdbc",
                        "coordination.node-id=" + node,
                        "coordination.peers.direct=false",
                        "coordination.page.actions=true",
                        "coordination.operations.durable.retry-backoff=15m",
                        "coordination.messages.topics.refunds.publish=durable")
                .run();
    }

    @Test
    void anUndoThatHasFailed() {
        Payments.BANK_IS_DOWN.set(true);
        assertThatThrownBy(() -> WEB.get("web-2").getBean(Payments.class).ship("9"))
                .hasMessage("No parcel");
        awaitText("problems", "on web-2 was not undone: .*The bank is down");
        act("problems");
        awaitText("outcome", "failed again");
        awaitText("problems", "was not undone");
        Payments.BANK_IS_DOWN.set(false);
        act("problems");
        awaitText("outcome", "It is undone");
        assertThat(Payments.DONE).containsExactly("refunded 9 under parcel");
    }

    @Test
    void aLeaderThatIsToStepDown() {
        awaitText("leaders", "billing web");
        String leader = browser.findElement(By.cssSelector("#leaders td + td")).getText();
        act("leaders");
        awaitText("leaders", "billing (?!" + leader + ")web");
    }

    @Test
    void keysStayTextAndCanBeHidden() {
        hang("<img src=x>secret");
        awaitText("problems", "order <img src=x>secret is held");
        assertThat(browser.findElements(By.tagName("img"))).isEmpty();
        open("web-3");
        awaitText("problems", "order \\(hidden\\) is held");
        assertThat((String) browser.executeScript("return fetch(location).then((answer) => answer.text())"))
                .contains("askedAt")
                .doesNotContain("secret");
    }
}
