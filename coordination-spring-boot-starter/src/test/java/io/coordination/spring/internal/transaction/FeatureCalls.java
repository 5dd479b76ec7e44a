package io.coordination.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.job.ScheduledJobs;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Resource;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.timer.Timers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.LongToIntFunction;
import java.util.stream.Stream;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/**
 * One call of each feature. A call with the number {@code id} changes the accounts {@code id} and {@code -id}, and has
 * further effects, which must all happen once or not at all.
 */
final class FeatureCalls {

    static final List<Class<?>> BEANS = List.of(Services.class);
    static final String[] PROPERTIES = {
        "coordination.store=jdbc",
        "coordination.locks.retry-interval=5ms",
        "coordination.operations.durable.lease=4s",
        "coordination.locks.names.report.wait-at-most=1m",
        "coordination.operations.durable.retry-backoff=10ms",
        "coordination.messages.topics.mails.publish=after-commit",
        "coordination.messages.topics.imports.publish=durable",
        "coordination.messages.topics.imports.first-backoff=1ms",
        "coordination.messages.topics.sales.first-backoff=1ms"
    };

    private static final Duration HOUR = Duration.ofHours(1);
    private static final StateDefinition<String, String> ORDER = StateDefinition.<String, String>named("order")
            .initial("new")
            .transition("new", "paid")
            .build();

    /**
     * @param prepare runs while the network is intact
     * @param effects each counts one effect of the call
     */
    record Call(String name, LongConsumer prepare, LongConsumer run, List<LongToIntFunction> effects) {

        Call(String name, LongConsumer run, LongToIntFunction... effects) {
            this(name, id -> {}, run, List.of(effects));
        }

        Call after(LongConsumer preparation) {
            return new Call(name, preparation, run, effects);
        }

        List<Integer> countEffects(long id) {
            return effects.stream().map(effect -> effect.applyAsInt(id)).toList();
        }
    }

    @EnableScheduling
    static class Services {

        private final Map<Long, Integer> charges = new ConcurrentHashMap<>();
        private final AtomicInteger reports = new AtomicInteger();
        private final JdbcTemplate jdbc;

        Services(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @Bean
        static StateDefinition<String, String> expiring() {
            return StateDefinition.<String, String>named("expiring")
                    .initial("new")
                    .transition("new", "paid")
                    .transition("paid", "expired", expire -> expire.after(HOUR))
                    .build();
        }

        public int countCharges(long id) {
            return charges.getOrDefault(id, 0);
        }

        public int countReports() {
            return reports.get();
        }

        @WithLock(name = "account", key = "#p0")
        @Transactional
        public void lock(long id, Runnable work) {
            work.run();
        }

        @AtomicOperation(name = "charge", rollback = "refund", retries = 1, retryBackoff = "0")
        @Transactional
        public void charge(long id, Runnable work) {
            charges.put(id, 1);
            work.run();
        }

        @AtomicOperation(name = "durable-charge", rollback = "refundDurably", durable = true)
        @Transactional
        public void chargeDurably(long id) {
            charges.merge(id, 1, Integer::sum);
            jdbc.update("update card set balance = balance + 1 where id = ?", id);
        }

        public void refundDurably(long id) {
            charges.remove(id);
        }

        public void refund(long id, Runnable work) {
            charges.remove(id);
        }

        @CausalListener(topic = "sales", name = "shipping", oncePerApplication = true, key = "#p0")
        public void ship(Long id) {
            jdbc.update("update card set visits = visits + 1 where id = ?", id);
        }

        @CausalListener(topic = "imports", name = "import", exactlyOnce = true)
        public void importOnce(Long id) {
            ship(id);
        }

        @Scheduled(cron = "0 0 0 29 2 *")
        @SchedulerLock(name = "report")
        public void report() {
            reports.incrementAndGet();
        }
    }

    private final Shop shop;
    private final Services services;
    private final Timers timers;
    private final LongToIntFunction debits;
    private final LongToIntFunction credits;
    private final Map<Long, Integer> reportsBefore = new HashMap<>();

    FeatureCalls(Shop shop) {
        this.shop = shop;
        this.services = shop.bean(Services.class);
        this.timers = shop.bean(Timers.class);
        this.debits = shop::committedBalance;
        this.credits = id -> shop.committedBalance(-id);
    }

    long createAccounts() {
        long id = Shop.newId();
        shop.outside.update("insert into account (id) values (?), (?)", id, -id);
        shop.outside.update("insert into card (id) values (?)", id);
        return id;
    }

    List<Call> list() {
        LongToIntFunction handled = id -> count("select visits from card where id = ?", id);
        LongToIntFunction booked = id -> count("select balance from card where id = ?", id);
        LongToIntFunction cancelled = id -> 1 - countTimers(Long.toString(id));
        LongToIntFunction paid = id -> count(
                "select count(*) from coordination_state where state = 'paid' and state_key = ?", Long.toString(id));
        LongConsumer setTimer = id -> timers.publishAfter("sales", Long.toString(id), id, HOUR);
        LongConsumer cancel =
                id -> assertThat(timers.cancel("sales", Long.toString(id))).isTrue();
        return List.of(
                new Call("lock", id -> services.lock(id, () -> transfer(id, () -> {})), debits, credits),
                inTransaction("inner lock", id -> services.lock(id, () -> {})),
                inTransaction("lease", id -> shop.locked(Resource.of("lease", Long.toString(id)), () -> {})),
                inTransaction(
                        "guard",
                        id -> shop.bean(JdbcFencingGuard.class)
                                .check(Resource.of("guard", Long.toString(id)), new FencingToken(7))),
                new Call(
                        "operation",
                        id -> services.charge(id, () -> transfer(id, () -> {})),
                        debits,
                        credits,
                        this::countChargesOfDebit),
                inTransaction("inner operation", id -> services.charge(id, () -> {}), this::countChargesOfDebit),
                new Call("durable operation", services::chargeDurably, booked, services::countCharges),
                inTransaction("inner durable operation", services::chargeDurably, booked, services::countCharges),
                inTransaction("message", id -> publish("mails", id)),
                inTransaction("durable message", id -> publish("sales", id), handled),
                new Call("message to an exactlyOnce listener", id -> publish("imports", id), handled),
                new Call("timer", id -> timers.publishAfter("sales", Long.toString(id), id, Duration.ZERO), handled),
                inTransaction("inner timer", setTimer, id -> countTimers(Long.toString(id))),
                new Call("cancel", cancel, cancelled).after(setTimer),
                inTransaction("inner cancel", cancel, cancelled).after(setTimer),
                inTransaction("inner state", id -> pay(ORDER, id), paid),
                new Call("state with a timeout", id -> pay(expiring(), id), paid, id -> countTimers(id + "/%")),
                new Call(
                        "job",
                        this::requestReport,
                        id -> services.countReports() > reportsBefore.getOrDefault(id, 0) ? 1 : 0));
    }

    /** An operation without a journal keeps its charge if the outcome of its commit is unknown. */
    private int countChargesOfDebit(long id) {
        return debits.applyAsInt(id) * services.countCharges(id);
    }

    boolean hasExtraReport() {
        return services.countReports() > reportsBefore.size();
    }

    private Call inTransaction(String name, LongConsumer use, LongToIntFunction... effects) {
        return new Call(
                name,
                id -> shop.inTransaction(() -> transfer(id, () -> use.accept(id))),
                Stream.concat(Stream.of(debits, credits), Stream.of(effects)).toArray(LongToIntFunction[]::new));
    }

    private void transfer(long id, Runnable between) {
        shop.deposit(id, () -> {});
        if (shop.usesJpa()) {
            shop.entities().flush();
        }
        between.run();
        shop.deposit(-id, () -> {});
    }

    private void publish(String topic, long id) {
        Object unused = shop.bean(CrossInstanceSynchronizer.class).publish(topic, id);
    }

    @SuppressWarnings("unchecked") // the bean has these types
    private StateDefinition<String, String> expiring() {
        return shop.bean("expiring", StateDefinition.class);
    }

    private void pay(StateDefinition<String, String> definition, long id) {
        try {
            shop.bean(SharedStates.class)
                    .of(definition, Long.toString(id))
                    .transitionTo("paid")
                    .orThrow();
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    private void requestReport(long id) {
        reportsBefore.put(id, services.countReports());
        shop.bean(ScheduledJobs.class).runNow("report");
    }

    private int countTimers(String pattern) {
        return count("select count(*) from coordination_outbox_timer where timer_id like ?", pattern);
    }

    private int count(String query, Object value) {
        return Objects.requireNonNull(shop.outside.queryForObject(query, Integer.class, value));
    }
}
