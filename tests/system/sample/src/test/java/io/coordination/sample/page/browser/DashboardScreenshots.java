package io.coordination.sample.page.browser;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.timer.Timers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A tool rather than a test. It generates traffic for 15 minutes and then writes screenshots of the dashboard to
 * {@code target}. Run it with {@code scripts/test DashboardScreenshots -Psystem}, and add {@code -Dscreenshot.seconds}
 * for a shorter run.
 */
class DashboardScreenshots {

    private static final int SECONDS = Integer.getInteger("screenshot.seconds", 900);
    private static final int TICKS_PER_SECOND = 10;
    private static final LockOptions SHORT_WAIT = LockOptions.defaults().withWaitAtMost(Duration.ofMillis(1_500));

    static class Mailer {
        @CausalListener(topic = "orders", name = "mailer")
        public void mail(String order) throws InterruptedException {
            simulateWork(700);
        }
    }

    @Test
    @Timeout(1_800)
    void captureBusyShop() throws InterruptedException, IOException {
        try (BusyShop shop = new BusyShop(Mailer.class)) {
            int ticks = SECONDS * TICKS_PER_SECOND;
            for (int tick = 0; tick < ticks; tick++) {
                serveCustomers(shop, load((double) tick / ticks));
                if (tick == Math.max(0, ticks - 40 * TICKS_PER_SECOND)) {
                    shop.holdOrderLock("10482");
                    shop.exhaustPermits("acme");
                    shop.simulateBankFailure("10482");
                    shop.instance(2)
                            .getBean(Timers.class)
                            .publishAfter(
                                    "payments",
                                    "second-installment-10482",
                                    new BusyShop.OrderPaid("10482", 2_500),
                                    Duration.ofDays(2));
                }
                Thread.sleep(1_000 / TICKS_PER_SECOND);
            }
            shop.queueOperations("catalog");
            takeScreenshots(shop);
        }
    }

    /** Returns the load between 0 and 1, with one peak in the middle of the run and another at the end. */
    private static double load(double progress) {
        return 0.3 + 0.7 * Math.exp(-Math.pow((progress - 0.45) * 9, 2)) + 0.5 * Math.pow(progress, 12);
    }

    private static void serveCustomers(BusyShop shop, double load) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        int instanceNumber = random.nextInt(1, 4);
        if (random.nextDouble() < load) {
            Resource stock = Resource.of("stock", "sku-" + (2041 + 17 * (int) (4 * Math.pow(random.nextDouble(), 2))));
            for (Resource lock : List.of(stock, Resource.of("cart", "" + random.nextInt(100_000)))) {
                shop.runInBackground(
                        () -> shop.locks(instanceNumber).call(lock, SHORT_WAIT, lease -> simulateWork(300)));
            }
        }
        if (random.nextDouble() < load * 0.33) {
            shop.instance(instanceNumber)
                    .getBean(CrossInstanceSynchronizer.class)
                    .publish("orders", "placed");
            Object unused = shop.instance(1)
                    .getBean(AtomicOperationExecutor.class)
                    .submit(Operation.of("invoice", context -> simulateWork(680))
                            .withKey("ledger"));
        }
    }

    private static String simulateWork(int maxMillis) throws InterruptedException {
        Thread.sleep(ThreadLocalRandom.current().nextInt(maxMillis));
        return "done";
    }

    private static void takeScreenshots(BusyShop shop) throws IOException {
        ActuatorPage page = new ActuatorPage();
        page.open(shop.instance(1));
        page.awaitText("problems", "order 10482");
        for (String scheme : List.of("light", "dark")) {
            for (int width : List.of(1366, 390)) {
                page.emulateScreen(width, 800, scheme);
                page.emulateScreen(
                        width, ((Number) page.executeScript("return document.body.scrollHeight")).intValue(), scheme);
                page.saveScreenshot("dashboard-" + width + "-" + scheme);
            }
        }
        page.emulateScreen(1366, 950, "light");
        page.saveScreenshot("dashboard-lock");
        page.emulateScreen(1366, 1150, "dark");
        page.executeScript("document.getElementById('jobs-section').scrollIntoView()");
        page.saveScreenshot("dashboard-sections");
        page.find("#search").sendKeys("10482");
        page.awaitText("verdict", "results");
        page.emulateScreen(1366, 1440, "light");
        page.saveScreenshot("dashboard-search");
        page.close();
    }
}
