package io.coordination.process;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.connection.ConnectionState;
import io.coordination.connection.ConnectionStateSynchronizer;
import io.coordination.job.JobDefinition;
import io.coordination.job.JobScheduler;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.timer.Timers;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** A process that keeps using every feature, and records each use in the table {@code work}. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableScheduling
@EnableCaching
@Import({AllFeaturesInstance.Shop.class, AllFeaturesInstance.Customer.class})
class AllFeaturesInstance {

    enum Status {
        RESERVED,
        EXPIRED
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        var context = OrderingInstance.start(arguments, AllFeaturesInstance.class);
        Shop shop = context.getBean(Shop.class);
        context.getBean(JobScheduler.class)
                .schedule(
                        JobDefinition.fixedDelay("from-code", Duration.ofMillis(200)),
                        () -> shop.record("job from code"));
        context.getBean(ConnectionStateSynchronizer.class).register("bank").transitionTo(ConnectionState.CONNECTED);
        OrderingInstance.forEachLine(() -> {});
    }

    @Bean
    CacheManager caches() {
        return new ConcurrentMapCacheManager("prices");
    }

    @Bean
    StateDefinition<Status, Void> reservation(Shop shop) {
        return StateDefinition.<Status, Void>named("reservation")
                .initial(Status.RESERVED)
                .transition(
                        Status.RESERVED,
                        Status.EXPIRED,
                        expire -> expire.after(Duration.ofMillis(100)).then("record", context -> shop.record("state")))
                .build();
    }

    record Customer(Shop shop, SharedStates states, StateDefinition<Status, Void> reservation) {

        @Scheduled(fixedDelay = 100)
        void buy() throws InterruptedException {
            String order = UUID.randomUUID().toString();
            shop.price("tea");
            shop.sell(order);
            states.start(reservation, order);
        }
    }

    static class Shop {

        private final JdbcTemplate jdbc;
        private final CrossInstanceSynchronizer messages;
        private final Timers timers;
        private final String node;

        Shop(
                JdbcTemplate jdbc,
                CrossInstanceSynchronizer messages,
                Timers timers,
                @Value("${coordination.node-id}") String node) {
            this.jdbc = jdbc;
            this.messages = messages;
            this.timers = timers;
            this.node = node;
        }

        public void record(String feature) {
            jdbc.update("insert into work (feature, node) values (?, ?)", feature, node);
        }

        @Cacheable(cacheNames = "prices", sync = true)
        @Transactional
        public String price(String article) {
            record("cache");
            return article;
        }

        @AtomicOperation(name = "sell", id = "#p0", rollback = "refund", durable = true)
        @WithLock(name = "order", key = "#p0")
        @CacheEvict(cacheNames = "prices", allEntries = true)
        @Transactional
        public void sell(String order) {
            record("operation");
            messages.publish("news", order);
            messages.publish("sales", order);
            timers.publishAfter("reminders", order, order, Duration.ofMillis(100));
        }

        void refund(String order) {
            record("rollback");
        }

        @CausalListener(topic = "news", name = "archive", exactlyOnce = true)
        public void archive(String order) {
            record("message");
        }

        @CausalListener(topic = "sales", name = "shipping", oncePerApplication = true)
        public void ship(String order) {
            record("durable message");
        }

        @CausalListener(topic = "reminders", name = "reminding", oncePerApplication = true)
        public void remind(String order) {
            record("timer");
        }

        @Scheduled(fixedDelay = 200)
        @SchedulerLock(name = "books", minimumHold = "100ms")
        public void importBooks() {
            record("job");
        }

        @Scheduled(fixedDelay = 500)
        @SchedulerLock(name = "books", minimumHold = "100ms")
        public void closeBooks() {
            record("second job");
        }

        @Scheduled(fixedDelay = 200)
        @LeaderOnly("poller")
        @Transactional
        public void poll() {
            record("leader");
        }
    }
}
