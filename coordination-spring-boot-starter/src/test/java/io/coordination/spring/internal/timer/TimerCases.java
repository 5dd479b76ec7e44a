package io.coordination.spring.internal.timer;

import static io.coordination.spring.internal.timer.TimerShops.HOUR;
import static io.coordination.spring.internal.timer.TimerShops.TOPIC;
import static io.coordination.spring.internal.timer.TimerShops.inParallel;
import static io.coordination.spring.internal.timer.TimerShops.onOtherThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.TransactionAbortedException;
import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.Subscriber;
import io.coordination.jdbc.StoreSource;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.test.timer.TestTimers;
import io.coordination.timer.PendingTimer;
import io.coordination.timer.Timers;
import io.coordination.timer.internal.StoredTimer;
import io.coordination.timer.internal.TimerService;
import io.coordination.timer.internal.TimerStore;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests setting, cancelling and firing on each database. */
@Timeout(300)
abstract class TimerCases {

    private static final int RACES = Integer.getInteger("timer.races", 200);
    private static final Queue<String> FIRED = new ConcurrentLinkedQueue<>();
    private static final Queue<String> EARLY = new ConcurrentLinkedQueue<>();

    private final TimerShops shops;
    private Shop shop;
    private Timers timers;

    record Expired(String text, long notBeforeMillis) {}

    static class Listener {

        @CausalListener(topic = TOPIC, oncePerApplication = true, key = "'all'")
        public void onExpired(ReceivedMessage<Expired> message) {
            Expired expired = message.payload();
            if (System.currentTimeMillis() < expired.notBeforeMillis()) {
                EARLY.add(expired.text());
            }
            FIRED.add(expired.text().strip() + message.headers().getOrDefault("suffix", ""));
        }
    }

    TimerCases(TimerShops shops) {
        this.shops = shops;
    }

    private void use(Server server) {
        shop = shops.on(server);
        timers = shop.bean(Timers.class);
        fireAll();
        FIRED.clear();
    }

    private void set(String id, Duration delay) {
        timers.publishAfter(TOPIC, id, new Expired(id, 0), delay);
    }

    private List<String> fireAll() {
        shop.bean(TestTimers.class).advance(HOUR.multipliedBy(3));
        return List.copyOf(FIRED);
    }

    private void rollBack(Runnable work) {
        shop.transaction(TransactionDefinition.ISOLATION_DEFAULT).executeWithoutResult(status -> {
            work.run();
            status.setRollbackOnly();
        });
    }

    @ParameterizedTest
    @StoreSource
    void firesOnceInOrderAndNotEarly(Server server) {
        use(server);
        set("last", HOUR);
        Instant soon = Instant.now().plusMillis(150);
        shop.inTransaction(() -> {
            timers.publishAt(TOPIC, "2", new Expired("second", soon.toEpochMilli()), soon, Map.of("suffix", "!"));
            timers.publishAfter(
                    TOPIC, "3", new Expired("third", System.currentTimeMillis() + 300), Duration.ofMillis(300));
            timers.publishAt(TOPIC, "1", new Expired("first", 0), Instant.EPOCH);
        });

        Shop.await(() -> FIRED.size() == 3);

        assertThat(timers.cancel(TOPIC, "2")).isFalse();
        assertThat(timers.find(TOPIC, "2")).isEmpty();
        assertThat(timers.find(TOPIC, "last")).isPresent();
        assertThat(fireAll()).containsExactly("first", "second!", "third", "last");
        assertThat(EARLY).isEmpty();
    }

    @ParameterizedTest
    @StoreSource
    void pagesContinueAmongTimersOfTheSameTime(Server server) {
        use(server);
        Instant due = Instant.now().plus(HOUR);
        set("last", HOUR.multipliedBy(2));
        List.of("first", "second").forEach(id -> timers.publishAt(TOPIC, id, new Expired(id, 0), due));
        TimerStore store = shop.bean(TimerService.class).store;

        assertThat(store.listAfter(store.list(1).get(0), 9))
                .extracting(StoredTimer::id)
                .containsExactly("second", "last");
    }

    @ParameterizedTest
    @StoreSource
    void changesShareTheOutcomeOfTheTransaction(Server server) {
        use(server);
        set("kept", HOUR);
        set("cancelled", HOUR);

        rollBack(() -> {
            set("rolled back", Duration.ZERO);
            assertThat(timers.find(TOPIC, "rolled back")).isPresent();
            assertThat(timers.cancel(TOPIC, "kept")).isTrue();
            assertThat(timers.cancel(TOPIC, "kept")).isFalse();
        });
        shop.inTransaction(() -> {
            set("withdrawn", Duration.ZERO);
            assertThat(timers.cancel(TOPIC, "withdrawn")).isTrue();
            shop.jdbc.execute("savepoint part");
            set("undone", Duration.ZERO);
            shop.jdbc.execute("rollback to savepoint part");
            shop.addAccount(Shop.newId(), 1, () -> set("from an entity listener", HOUR));
        });
        assertThat(timers.cancel(TOPIC, "cancelled")).isTrue();

        assertThat(fireAll()).containsExactly("kept", "from an entity listener");
    }

    @ParameterizedTest
    @StoreSource
    void paymentIsNotCommittedIfTheDatabaseHasUndoneItsCancel(Server server) {
        use(server);
        set("seat", HOUR);
        long account = Shop.newId();

        assertThatThrownBy(() -> shop.inTransaction(() -> {
                    assertThat(timers.cancel(TOPIC, "seat")).isTrue();
                    if (server == Server.POSTGRESQL) {
                        assertThatThrownBy(() -> shop.jdbc.execute("select 1 / 0"))
                                .isInstanceOf(DataAccessException.class);
                    } else {
                        shop.jdbc.execute("rollback");
                        shop.addAccount(account, 1, () -> {});
                    }
                }))
                .isInstanceOf(TransactionAbortedException.class);

        assertThat(shop.hasRow("account where id = ?", account)).isFalse();
        assertThat(fireAll()).containsExactly("seat");
    }

    @ParameterizedTest
    @StoreSource
    void sameIdReplacesTheTimerAlsoConcurrently(Server server) {
        use(server);
        inParallel(8, 80, number -> shop.inTransaction(() -> set("seat " + number / 8, HOUR)));
        Instant time = Instant.now().plus(HOUR.multipliedBy(2)).truncatedTo(ChronoUnit.SECONDS);

        timers.publishAt(TOPIC, "seat 0", new Expired("replaced", 0), time.plusNanos(1));

        assertThat(timers.find(TOPIC, "seat 0")).contains(new PendingTimer(TOPIC, "seat 0", time.plusNanos(1_000)));
        assertThat(fireAll())
                .hasSize(10)
                .doesNotHaveDuplicates()
                .doesNotContain("seat 0")
                .endsWith("replaced");
    }

    @ParameterizedTest
    @StoreSource
    void openTransactionDelaysNoOtherTimer(Server server) {
        use(server);
        TimerService service = shop.bean(TimerService.class);
        service.stop().join();
        // More than one batch
        List<String> locked =
                IntStream.range(0, 130).mapToObj(number -> "locked " + number).toList();
        shop.inTransaction(() -> locked.forEach(id -> set(id, Duration.ZERO)));

        // Above READ COMMITTED, InnoDB also locks the end of a page that it splits. MySQL does so for a duplicate too.
        shop.transaction(TransactionDefinition.ISOLATION_READ_COMMITTED).executeWithoutResult(status -> {
            locked.forEach(id -> assertThat(timers.cancel(TOPIC, id)).isTrue());
            locked.forEach(
                    id -> assertThat(timers.cancel(TOPIC, "missing " + id)).isFalse());
            set(locked.get(0), Duration.ZERO);
            service.start();
            onOtherThread(() -> IntStream.range(0, 10).forEach(number -> set("other " + number, Duration.ZERO)));
            Shop.await(() -> FIRED.size() == 10);
            assertThat(FIRED).allMatch(id -> id.startsWith("other"));
            status.setRollbackOnly();
        });

        // In any order, because a query that overlaps the rollback skips only the first rows
        assertThat(fireAll()).hasSize(140).containsAll(locked);
    }

    @ParameterizedTest
    @StoreSource({"POSTGRESQL", "MARIADB"})
    void cancelLocksNoGap(Server server) {
        use(server);
        // All rows then fit into one page, which InnoDB neither splits nor merges
        new JdbcTemplate(shop.bean(DataSource.class)).execute("truncate table coordination_outbox_timer");
        set("pending", HOUR);

        shop.transaction(TransactionDefinition.ISOLATION_REPEATABLE_READ).executeWithoutResult(status -> {
            assertThat(timers.cancel(TOPIC, "pending")).isTrue();
            assertThat(timers.cancel(TOPIC, "missing")).isFalse();
            onOtherThread(() -> IntStream.range(0, 10).forEach(number -> set("other " + number, HOUR)));
        });

        assertThat(fireAll()).hasSize(10).allMatch(id -> id.startsWith("other"));
    }

    @ParameterizedTest
    @StoreSource({"POSTGRESQL", "MARIADB", "MYSQL"})
    void oldSnapshotDoesNotCancelATimerThatHasFired(Server server) {
        use(server);
        set("seat", HOUR);

        shop.transaction(TransactionDefinition.ISOLATION_REPEATABLE_READ).executeWithoutResult(status -> {
            assertThat(timers.find(TOPIC, "seat")).isPresent();
            onOtherThread(() -> shop.bean(TestTimers.class).fire(TOPIC, "seat"));
            assertThat(timers.cancel(TOPIC, "seat")).isFalse();
        });

        assertThat(FIRED).containsExactly("seat");
        assertThat(shop.hasRow("coordination_outbox_timer")).isFalse();
    }

    @ParameterizedTest
    @StoreSource
    void eitherTheCancelOrTheTimerWins(Server server) {
        use(server);
        Queue<String> paid = new ConcurrentLinkedQueue<>();
        // Each loss gives that side more time, so that the races stay close on any machine
        AtomicInteger headStart = new AtomicInteger();
        try (Shop other = shops.start(server, Shop.Access.JDBC)) {
            inParallel(6, RACES, number -> {
                String id = "seat " + number;
                int lead = headStart.get();
                set(id, Duration.ofMillis(Math.max(0, lead)));
                for (int i = lead; i < 0 && timers.find(TOPIC, id).isPresent(); i++) {
                    other.bean(TimerService.class).wake();
                }
                repeatAfterDeadlock(() -> other.inTransaction(() -> {
                    boolean isPaid = other.bean(Timers.class).cancel(TOPIC, id) && paid.add(id);
                    headStart.addAndGet(isPaid ? -1 : 1);
                }));
            });
            Shop.await(() -> paid.size() + FIRED.size() >= RACES);
            fireAll();
        }

        System.out.println(server + ": " + paid.size() + " cancelled, " + FIRED.size() + " fired");
        assertThat(paid).isNotEmpty();
        assertThat(FIRED).isNotEmpty();
        assertThat(Stream.concat(paid.stream(), FIRED.stream())).hasSize(RACES).doesNotHaveDuplicates();
    }

    /** As the guide asks. If InnoDB purges the rows for which two cancels have waited, it locks their gap for both. */
    private static void repeatAfterDeadlock(Runnable transaction) {
        try {
            transaction.run();
        } catch (CannotAcquireLockException deadlock) {
            assertThat(deadlock).hasMessageContaining("Deadlock found");
            repeatAfterDeadlock(transaction);
        }
    }

    @ParameterizedTest
    @StoreSource
    void idsAreExactAndTheLimitsWork(Server server) {
        use(server);
        List<String> ids = List.of("a", "A", "a ", "á", "'; --", "😀".repeat(127), "x".repeat(255));
        shop.inTransaction(() -> {
            ids.forEach(id -> set(id, HOUR));
            IntStream.range(0, 25)
                    .forEach(number -> timers.publishAfter(
                            TOPIC, "large " + number, new Expired(number + " ".repeat(48_000), 0), Duration.ZERO));
        });
        set("century", Duration.ofDays(36_525));

        assertThat(fireAll()).hasSize(ids.size() + 25);
        assertThat(timers.cancel(TOPIC, "century")).isTrue();
    }

    @Test
    void badInputIsRefusedAndWritesNothing() {
        use(Server.H2);
        for (String id : Arrays.asList(null, "", " ", "x".repeat(256), "a\0", "a\nb", "\ud83d")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> set(id, HOUR))
                    .withMessageContaining("id of a timer must");
        }
        for (Duration delay : Arrays.asList(
                null, Duration.ofNanos(-1), Duration.ofDays(36_526), Duration.ofSeconds(Long.MAX_VALUE))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> set("1", delay))
                    .withMessageContaining("100 years");
        }
        for (Instant time : Arrays.asList(null, Instant.MIN, Instant.MAX)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> timers.publishAt(TOPIC, "1", "", time))
                    .withMessageContaining("100 years");
        }
        assertThatThrownBy(() -> timers.publishAfter("news", "1", "", HOUR))
                .hasMessageContaining("topics[news].publish=durable");
        assertThatThrownBy(() -> timers.cancel("news", "1")).hasMessageContaining("not durable");
        assertThatThrownBy(() -> timers.cancel(null, "1")).hasMessageContaining("must not be null");
        assertThatThrownBy(() -> timers.publishAfter(TOPIC, "1", null, HOUR)).hasMessageContaining("must not be null");
        assertThatThrownBy(() -> timers.publishAfter(TOPIC, "1", "x".repeat(50_000), HOUR))
                .hasMessageContaining("more bytes than the maximum");
        assertThatThrownBy(() -> timers.publishAfter(TOPIC, "1", "", HOUR, Map.of("coordination-type", "")))
                .hasMessageContaining("must not begin with");

        TransactionTemplate readOnly = shop.transaction(TransactionDefinition.ISOLATION_DEFAULT);
        readOnly.setReadOnly(true);
        TransactionTemplate elsewhere = new TransactionTemplate(new JdbcTransactionManager(Server.H2.createDatabase()));
        Map.of(readOnly, "is read-only", elsewhere, "does not use")
                .forEach((transaction, reason) -> transaction.executeWithoutResult(status -> {
                    assertThatIllegalStateException()
                            .isThrownBy(() -> set("1", HOUR))
                            .withMessageContaining(reason);
                    assertThatIllegalStateException()
                            .isThrownBy(() -> timers.cancel(TOPIC, "1"))
                            .withMessageContaining(reason);
                    assertThat(timers.find(TOPIC, "1")).isEmpty();
                }));
        assertThat(shop.hasRow("coordination_outbox_timer")).isFalse();
    }

    @Test
    void unregisteredSubscriberGetsTheMessage() {
        use(Server.H2);
        Queue<Expired> received = new ConcurrentLinkedQueue<>();
        var subscription = shop.bean(CrossInstanceSynchronizer.class)
                .subscribe(Subscriber.of(TOPIC, Expired.class, message -> received.add(message.payload())));

        set("seat", Duration.ZERO);

        Shop.await(() -> !received.isEmpty() && !shop.hasRow("coordination_outbox"));
        subscription.close();
        assertThat(received).containsExactly(new Expired("seat", 0));
        assertThat(fireAll()).containsExactly("seat");
    }

    @Test
    void actionOfAStalePageMissesATimerThatWasReplaced() {
        use(Server.H2);
        TimerService service = shop.bean(TimerService.class);
        set("seat", HOUR);
        String handle = service.search("seat").get(0).handle();

        set("seat", HOUR);

        assertThat(service.fireNow(handle)).isFalse();
        assertThat(service.store.delete(handle)).isFalse();
        assertThat(timers.cancel(TOPIC, "seat")).isTrue();
    }

    @Test
    void firesAfterAFailoverHasLostTheMark() {
        use(Server.H2);
        assertThat(shop.outside.update("delete from coordination_outbox_cursor where kind = 'TIMERS'"))
                .isOne();

        set("seat", Duration.ZERO);

        assertThat(fireAll()).containsExactly("seat");
    }
}
