package io.coordination.sample.page.browser;

import static io.coordination.sample.page.browser.ActuatorPage.awaitPage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockStatus;
import io.coordination.lock.Resource;
import io.coordination.sample.BoxOfficeCluster;
import io.coordination.shop.Reminders;
import io.coordination.shop.Shop;
import io.coordination.shop.Shop.Payments;
import io.coordination.shop.Tickets;
import io.coordination.spring.autoconfigure.DeadlockDetectionAutoConfiguration;
import io.coordination.test.network.Wires;
import java.io.IOException;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Tests that incidents on three instances can be diagnosed and resolved on the Actuator page, which is served on a
 * management port under a path prefix. The third instance runs with {@code hide-data} enabled.
 */
class IncidentTests {
    private static final Map<String, ConfigurableApplicationContext> INSTANCES = new TreeMap<>();
    private static final ExecutorService EXECUTOR =
            Executors.newCachedThreadPool(new CustomizableThreadFactory("http-"));
    private static Wires wires;

    private final ActuatorPage page = new ActuatorPage();
    private final CompletableFuture<Void> bankResponse = new CompletableFuture<>();

    @BeforeAll
    static void startAll() {
        Map<String, Integer> ports = new TreeMap<>();
        List.of("web-1", "web-2", "web-3").forEach(node -> ports.put(node, BoxOfficeCluster.FREE_PORTS.next()));
        wires = new Wires(ports, BoxOfficeCluster.FREE_PORTS);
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
            ports.forEach((remoteNode, port) -> application.properties("coordination.peers.members." + remoteNode
                    + "=ws://127.0.0.1:" + (remoteNode.equals(node) ? port : wires.port(node, remoteNode))));
            INSTANCES.put(node, application.run("--spring.application.version=2.4.1"));
        }
    }

    @AfterAll
    static void stopAll() {
        INSTANCES.values().forEach(ConfigurableApplicationContext::close);
        wires.close();
        EXECUTOR.shutdown();
    }

    @BeforeEach
    void openHealthyPage() {
        page.open(INSTANCES.get("web-1"));
        page.awaitText("verdict", "No problems");
    }

    @AfterEach
    void endIncident() {
        bankResponse.complete(null);
        wires.heal();
        Payments.COMPLETED_ACTIONS.clear();
        page.close();
    }

    private static DistributedLockManager locks(String node) {
        return INSTANCES.get(node).getBean(DistributedLockManager.class);
    }

    private static Future<?> charge(String node, String order, CompletableFuture<?> response) {
        return EXECUTOR.submit(() -> INSTANCES.get(node).getBean(Payments.class).charge(order, response));
    }

    private List<Future<?>> holdOrderLock(String order) {
        charge("web-2", order, bankResponse);
        awaitPage()
                .until(() -> locks("web-2")
                        .status(Resource.of("order", order))
                        .map(LockStatus::held)
                        .isPresent());
        return Stream.of("web-1", "web-1", "web-3")
                .<Future<?>>map(node -> charge(node, order, CompletableFuture.completedFuture(null)))
                .toList();
    }

    @Test
    void emptySectionsAndColumnsAreHidden() {
        page.awaitText("leaders", "billing web");

        assertThat(page.text("navigation")).contains("Instances").doesNotContain("Problems", "Jobs", "Operations");
        assertThat(page.text("instances-section")).doesNotContain("Links", "Recovered operations", "State machines");
    }

    @Test
    void hangingHolderIsShownAndReleased() throws Exception {
        charge("web-1", "7", CompletableFuture.completedFuture(null)).get();
        List<Future<?>> waiters = holdOrderLock("7");
        page.awaitText(
                "problems", "order 7 has been held by web-2 for \\d+ s, in Payments.charge. 3 callers are waiting");
        page.awaitText("verdict", "1 problem");
        page.find("#problems summary").sendKeys(Keys.ENTER);
        page.awaitText(
                "problems",
                "Fencing token.*Thread.*Transaction\\s+\\S+Payments.charge\\s+Stack\\s+\\S+CompletableFuture.join.*Former holders.*web-1");
        page.clickAndConfirm("problems");
        awaitPage().until(() -> waiters.stream().allMatch(Future::isDone));
        page.awaitText("events", "anonymous requested release of order");
    }

    @Test
    void deadlockIsShownAndResolvedOnPhoneScreen() throws IOException {
        CyclicBarrier barrier = new CyclicBarrier(2);
        LockOptions longWait = LockOptions.defaults().withWaitAtMost(Duration.ofMinutes(5));
        List<Future<Boolean>> transfers = Stream.of(2, 3)
                .map(number -> EXECUTOR.submit(() -> locks("web-" + number)
                        .call(Resource.of("account", "" + number), longWait, lease -> {
                            barrier.await();
                            return locks("web-" + number)
                                    .call(Resource.of("account", "" + (5 - number)), longWait, second -> true);
                        })))
                .toList();
        page.emulateScreen(390, 844, "dark");
        page.awaitText("problems", "Deadlock: .*web-2 holds account 2 and waits for account 3");
        page.awaitText("verdict", "1 problem");
        assertThat(page.executeScript("return document.documentElement.scrollWidth"))
                .isEqualTo(390L);
        page.executeScript("document.getElementById('problems-section').scrollIntoView()");
        page.saveScreenshot("dashboard-deadlock");
        page.clickAndConfirm("problems");
        awaitPage().until(() -> transfers.stream().allMatch(Future::isDone));
    }

    @Test
    void unreachableInstanceIsReported() {
        wires.silence("web-3");
        page.awaitText("instances", "web-2 up 2.4.1.*web-3 not responding");
        page.awaitText("problems", "web-3 cannot be reached by web-1, web-2");
        wires.heal();
        page.awaitText("verdict", "No problems");
    }

    @Test
    void deadLettersAreRedelivered() {
        Payments.BANK_IS_DOWN.set(true);
        INSTANCES.get("web-2").getBean(CrossInstanceSynchronizer.class).publish("invoices", "17");
        page.awaitText("problems", "(has 1 dead letter of invoices.*){3}");
        page.awaitText("deadLetters", "The bank is down");
        Payments.BANK_IS_DOWN.set(false);
        for (String remainingProblems : List.of("2 problems", "1 problem", "No problems")) {
            page.clickAndConfirm("problems");
            page.awaitText("verdict", remainingProblems);
        }
        awaitPage()
                .untilAsserted(() ->
                        assertThat(Payments.COMPLETED_ACTIONS).containsExactly("booked 17", "booked 17", "booked 17"));
    }

    @Test
    void storedDeadLettersAndListenersCanBeManaged() {
        try (ConfigurableApplicationContext web = startWithRefunds("web", Shop.class)) {
            CrossInstanceSynchronizer messages = web.getBean(CrossInstanceSynchronizer.class);
            page.open(web);
            try (ConfigurableApplicationContext worker = startWithRefunds("worker", Shop.class, Shop.Refunds.class)) {
                Payments.BANK_IS_DOWN.set(true);
                worker.getBean(CrossInstanceSynchronizer.class).publish("refunds", "<img src=x>");
                page.awaitText(
                        "problems", "cashier has 1 stored dead letter of refunds\\. .*The bank refuses <img src=x>");
                messages.publish("refunds", "2");
                page.awaitText("durableListeners", "cashier refunds once per application worker 0 2");
                assertThat(page.findAll("img")).isEmpty();
                page.clickAndConfirm("storedDeadLetters td:last-child button +");
                page.awaitText("outcome", "1 dead letter was discarded");
                Payments.BANK_IS_DOWN.set(false);
                page.awaitText("problems", "cashier has 1 stored dead letter of refunds\\. .*The bank refuses 2");
                page.clickAndConfirm("problems");
                awaitPage()
                        .untilAsserted(
                                () -> assertThat(Payments.COMPLETED_ACTIONS).containsExactly("paid 2"));
                page.awaitText("verdict", "No problems");
            }
            messages.publish("refunds", "3");
            page.awaitText("problems", "No running instance has the listener cashier of refunds; 1 message is waiting");
            page.clickAndConfirm("durableListeners");
            page.awaitText("outcome", "The listener is retired");
            page.awaitText("durableListeners", "^(?!.*cashier)");
            page.navigateAway();
        }
    }

    @Test
    void stuckRollbacksOfStoppedInstanceAreRetriedOrResolved() {
        assertThat(page.find("#operations-section").isDisplayed()).isFalse();
        Payments.BANK_IS_DOWN.set(true);
        try (ConfigurableApplicationContext worker = startWithRefunds("worker", Shop.class, Tickets.class)) {
            for (String order : List.of("<img src=x>", "order-2")) {
                assertThatThrownBy(() -> worker.getBean(Tickets.class).sell(order))
                        .hasMessage("No paper");
            }
        }
        try (ConfigurableApplicationContext web = startWithRefunds("web", Shop.class, Tickets.class)) {
            page.open(web);
            page.awaitText("problems", "^sell:<img src=x> is stuck.*The bank refuses <img src=x>");
            page.awaitText("durableOperations", "2 open, 2 of them stuck");
            assertThat(page.findAll("img")).isEmpty();
            page.clickAndConfirm("durableOperations td:last-child button +");
            assertThat(page.find("#consequence").getDomProperty("textContent"))
                    .startsWith("sell:<img src=x>. The rollback will not run");
            page.awaitText("verdict", "1 problem");
            Payments.BANK_IS_DOWN.set(false);
            page.clickAndConfirm("problems");
            page.awaitText("verdict", "No problems");
            page.awaitText("events", "sell:order-2 was rolled back from the journal. It had started on worker.");
            page.awaitText("instances", "Recovered operations.*web up .* 1");
            assertThat(Payments.COMPLETED_ACTIONS).containsExactly("refunded order-2");
            page.navigateAway();
        }
    }

    @Test
    void failingJobIsShownAndRerun() {
        assertThat(page.find("#jobs-section").isDisplayed()).isFalse();
        Payments.BANK_IS_DOWN.set(true);
        try (ConfigurableApplicationContext web = startWithRefunds("web", Shop.class, Reminders.class)) {
            page.open(web);
            page.awaitText("problems", "The job remind \\[<img src=x>] has failed 3 times in a row");
            Payments.BANK_IS_DOWN.set(false);
            page.clickAndConfirm("scheduledJobs td:last-child button +");
            page.awaitText("scheduledJobs", "idle .* on web succeeded");
            page.find("#scheduledJobs button").sendKeys(Keys.ENTER);
            page.awaitText("history", "remind.*manual web .* m?s succeeded.*failed java.lang.IllegalStateException");
            assertThat(page.findAll("img")).isEmpty();
            page.navigateAway();
        }
    }

    /**
     * Starts an instance of a separate application, independent of the three shared instances, so that a test can stop
     * its only listener.
     */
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
    void failedRollbackIsRetried() {
        Payments.BANK_IS_DOWN.set(true);
        assertThatThrownBy(() -> INSTANCES.get("web-2").getBean(Payments.class).ship("9"))
                .hasMessage("No parcel");
        page.awaitText("problems", "The rollback of ship.*9 failed on web-2\\. .*The bank is down");
        page.clickAndConfirm("problems");
        page.awaitText("outcome", "failed again");
        page.awaitText("problems", "failed on web-2");
        Payments.BANK_IS_DOWN.set(false);
        page.clickAndConfirm("problems");
        page.awaitText("outcome", "The rollback succeeded");
        assertThat(Payments.COMPLETED_ACTIONS).containsExactly("refunded 9 under parcel");
    }

    @Test
    void leaderStepsDown() {
        page.awaitText("leaders", "billing web");
        Object leader = page.executeScript("return document.querySelector('#leaders td + td').innerText");
        page.clickAndConfirm("leaders");
        page.awaitText("leaders", "billing (?!" + leader + ")web");
    }

    @Test
    void keysAreEscapedAndCanBeHidden() {
        holdOrderLock("<img src=x>secret");
        page.awaitText("problems", "order <img src=x>secret has been held");
        assertThat(page.findAll("img")).isEmpty();
        page.open(INSTANCES.get("web-3"));
        page.awaitText("problems", "order \\(hidden\\) has been held");
        assertThat((String) page.executeScript("return fetch(location).then((response) => response.text())"))
                .contains("askedAt")
                .doesNotContain("secret");
        page.find("#search").sendKeys("secret");
        page.awaitText("status", "^0 results.*were not searched");
    }
}
