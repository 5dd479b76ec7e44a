package io.coordination.process;

import io.coordination.annotation.CausalListener;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.process.DurableLoad.Steps;
import io.coordination.process.Line.Kind;
import io.coordination.process.RecordedSteps.Step;
import io.coordination.timer.Timers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/**
 * Makes deposits in fenced transactions that set timers, and reads prices from a local cache. {@link ShopWork} checks
 * the recorded steps. Uses only the API of release 0.4.
 *
 * <p>Each instance owns a price, and raises it only when all instances have read it from their caches. So a stale value
 * stops that price, and no later eviction can hide it.
 */
@EnableCaching
@Import({Steps.class, ShopLoad.Account.class, ShopLoad.Prices.class})
class ShopLoad {

    static final List<String> ARGUMENTS =
            List.of("--coordination.messages.topics.reminders.publish=durable", "--coordination.caches.names=prices");

    private static final int PAUSE_MILLIS = 250;

    /** The payload of a timer. */
    record Reminder(String node, long number) {}

    /** A cached value, with the {@link System#nanoTime} at which it was loaded. */
    record Price(long amount, long loadedAt) {}

    private final Account account;
    private final Prices prices;
    private final Steps steps;
    private final Reporter reporter;
    private final String node;
    private final Map<String, Long> lastHitByOwner = new HashMap<>();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread worker = new Thread(this::workUntilStopped, "shop");

    ShopLoad(
            Account account,
            Prices prices,
            Steps steps,
            Reporter reporter,
            @Value("${coordination.node-id}") String node) {
        this.account = account;
        this.prices = prices;
        this.steps = steps;
        this.reporter = reporter;
        this.node = node;
    }

    @Bean
    static CacheManager cacheManager() {
        return new ConcurrentMapCacheManager();
    }

    @EventListener
    void onApplicationReady(ApplicationReadyEvent event) {
        worker.start();
    }

    /** Waits for the last transaction, because the database is closed afterwards. */
    @EventListener
    void onContextClosed(ContextClosedEvent event) throws InterruptedException {
        stopped.countDown();
        worker.join();
    }

    private void workUntilStopped() {
        try {
            while (!stopped.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                tryDeposit();
                prices.owners().forEach(this::readPrice);
                if (prices.mayRise(node)) {
                    prices.raise(node);
                }
            }
        } catch (InterruptedException | RuntimeException failure) {
            reporter.report(Kind.BROKEN, "shop: " + failure);
        }
    }

    private void tryDeposit() throws InterruptedException {
        try {
            account.deposit(node);
        } catch (LockNotAcquiredException refused) {
            // Possible during a restart. ShopWork requires a deposit of each instance afterwards.
        }
    }

    /** Records only hits, so that a cache that keeps nothing does not pass. */
    private void readPrice(String owner) {
        long startedAt = System.nanoTime();
        Price price = prices.get(owner);
        if (price.loadedAt() < startedAt && price.amount() != lastHitByOwner.getOrDefault(owner, 0L)) {
            lastHitByOwner.put(owner, price.amount());
            steps.add(Step.PRICE_CACHED, owner + " at " + node, price.amount());
        }
    }

    static class Account {

        private static final String LOCK = "balance";

        /** Longer than a shutdown, so that each instance leaves pending timers to the others. */
        private static final Duration REMINDER_DELAY = Duration.ofSeconds(5);

        private static final int WORK_MILLIS = 20;

        private final DistributedLockManager locks;
        private final Timers timers;
        private final JdbcTemplate jdbc;
        private final Steps steps;

        Account(DistributedLockManager locks, Timers timers, JdbcTemplate jdbc, Steps steps) {
            this.locks = locks;
            this.timers = timers;
            this.jdbc = jdbc;
            this.steps = steps;
        }

        /** Reads, waits and then writes, so that an overlapping deposit would be lost. */
        @WithLock(LOCK)
        @Transactional
        public void deposit(String node) throws InterruptedException {
            recordIfUnfenced(node);
            long amount = Objects.requireNonNull(jdbc.queryForObject("select amount from balance", Long.class)) + 1;
            Thread.sleep(WORK_MILLIS);
            jdbc.update("update balance set amount = ?", amount);
            steps.add(Step.DEPOSITED, LOCK, amount);

            Reminder reminder = new Reminder(node, System.nanoTime());
            timers.publishAfter("reminders", node + "-" + reminder.number(), reminder, REMINDER_DELAY);
            steps.add(Step.TIMER_SET, node, reminder.number());
        }

        /** Two versions fence each other only if both store their tokens in the same row, before their first read. */
        private void recordIfUnfenced(String node) {
            long token = locks.current().orElseThrow().token().value();
            List<Long> stored =
                    jdbc.queryForList("select token from coordination_fence where lock_name = ?", Long.class, LOCK);
            if (!stored.equals(List.of(token))) {
                steps.add(Step.UNFENCED, node, token);
            }
        }

        @CausalListener(topic = "reminders", name = "remind", oncePerApplication = true, key = "#reminder.node")
        public void remind(Reminder reminder) {
            steps.add(Step.TIMER_FIRED, reminder.node(), reminder.number());
        }
    }

    static class Prices {

        private final JdbcTemplate jdbc;
        private final Steps steps;

        Prices(JdbcTemplate jdbc, Steps steps) {
            this.jdbc = jdbc;
            this.steps = steps;
        }

        @Cacheable("prices")
        public Price get(String owner) {
            return new Price(storedAmount(owner), System.nanoTime());
        }

        @Transactional
        @CacheEvict("prices")
        public void raise(String owner) {
            steps.add(Step.PRICE_SET, owner, storedAmount(owner) + 1);
        }

        public List<String> owners() {
            return jdbc.queryForList(
                    "select distinct work_key from step where kind = ?", String.class, Step.PRICE_SET.name());
        }

        public boolean mayRise(String owner) {
            long amount = storedAmount(owner);
            List<String> readers = jdbc.queryForList(
                    "select distinct work_key from step where kind = ? and work_key like ? and work_number = ?",
                    String.class,
                    Step.PRICE_CACHED.name(),
                    owner + " at %",
                    amount);
            return amount == 0 || readers.size() == Cluster.NODES.size();
        }

        private long storedAmount(String owner) {
            return Objects.requireNonNull(jdbc.queryForObject(
                    "select count(*) from step where kind = ? and work_key = ?",
                    Long.class,
                    Step.PRICE_SET.name(),
                    owner));
        }
    }
}
