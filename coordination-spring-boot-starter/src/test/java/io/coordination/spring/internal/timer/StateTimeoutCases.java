package io.coordination.spring.internal.timer;

import static io.coordination.spring.internal.timer.TimerShops.HOUR;
import static io.coordination.spring.internal.timer.TimerShops.inParallel;
import static io.coordination.spring.internal.timer.TimerShops.onOtherThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.durable.DurableListeners;
import io.coordination.jdbc.StateTable;
import io.coordination.jdbc.StoreSource;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.SharedStateStore;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import io.coordination.state.TransitionBuilder;
import io.coordination.state.TransitionStatus;
import io.coordination.test.timer.TestTimers;
import io.coordination.timer.internal.TimerName;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Tests the timeouts of shared states. The key of an order is the id of an account, which its actions update. */
@Timeout(120)
abstract class StateTimeoutCases {

    private static final AtomicReference<Runnable> DURING_NEXT_ACTION = new AtomicReference<>(() -> {});

    private final TimerShops shops;
    private Shop shop;
    private SharedStates states;
    private StateDefinition<Status, Void> definition;
    private long account;

    enum Status {
        RESERVED,
        PAID,
        EXPIRED
    }

    static class Orders {

        /** Adds 1 for a reminder after one hour, and 10 for the expiry, unless the account has visits. */
        @Bean
        StateDefinition<Status, Void> order(JdbcTemplate jdbc, @Value("${expiry:PT2H}") String expiry) {
            var builder = StateDefinition.<Status, Void>named("order")
                    .initial(Status.RESERVED)
                    .transition(Status.RESERVED, Status.PAID)
                    .transition(Status.PAID, Status.RESERVED);
            if (!expiry.equals("none")) {
                builder.internal(Status.RESERVED, remind -> remind.after(HOUR).then("remind", add(jdbc, 1)));
            }
            if (expiry.startsWith("P")) {
                builder.transition(
                        Status.RESERVED,
                        Status.EXPIRED,
                        expire -> expire.after(Duration.parse(expiry))
                                .when(
                                        "unvisited",
                                        context -> jdbc.queryForList("select 1 from account where visits > 0 and id = "
                                                        + context.key())
                                                .isEmpty())
                                .then("release", add(jdbc, 10)));
            }
            return builder.build();
        }

        private static TransitionBuilder.Work<Status, Void> add(JdbcTemplate jdbc, int amount) {
            return context -> {
                DURING_NEXT_ACTION.getAndSet(() -> {}).run();
                jdbc.update(
                        "update account set balance = balance + ? where id = ?", amount, Long.valueOf(context.key()));
            };
        }
    }

    StateTimeoutCases(TimerShops shops) {
        this.shops = shops;
    }

    @SuppressWarnings("unchecked") // the only definition
    private void use(Shop instance) {
        shop = instance;
        states = shop.bean(SharedStates.class);
        definition = shop.bean(StateDefinition.class);
        account = account == 0 ? shop.createAccount() : account;
    }

    private AtomicStateManager<Status, Void> start() {
        return states.start(definition, Long.toString(account));
    }

    private AtomicStateManager<Status, Void> order() {
        return states.of(definition, Long.toString(account));
    }

    private void change(Status target) {
        assertThatNoException().isThrownBy(() -> order().transitionTo(target).orThrow());
    }

    /** Shares the database, but not the turns, and runs no timeouts. */
    private SharedStates otherInstance() {
        SharedStateStore store = shop.bean(SharedStateStore.class);
        TimerRuntime runtime = shop.bean(TimerRuntime.class);
        return new SharedStates(
                shop.bean(StateManagers.class),
                store,
                (name, unused, handler) -> new JdbcStateTimers(
                        TimerName.STATE_TOPIC_PREFIX + name,
                        runtime.service(),
                        store,
                        StateTable.DEFAULT_NAME,
                        runtime.connections()));
    }

    private void assertAfterMinutes(int minutes, Status state, int balance) {
        shop.bean(TestTimers.class).advance(Duration.ofMinutes(minutes));
        assertThat(order().state()).isEqualTo(state);
        assertThat(shop.committedBalance(account)).isEqualTo(balance);
    }

    private boolean hasTimers() {
        return shop.hasRow("coordination_outbox_timer where timer_id like ?", account + "/%");
    }

    @ParameterizedTest
    @StoreSource(embeddedOnly = "POSTGRESQL")
    void timeoutsRunInOrderFromTheFirstStart(Server server) {
        use(shops.on(server));
        assertThatThrownBy(this::order).hasMessageContaining("Call SharedStates.start");
        inParallel(4, 4, number -> start());

        assertAfterMinutes(50, Status.RESERVED, 0);
        start();
        assertAfterMinutes(10, Status.RESERVED, 1);
        assertAfterMinutes(60, Status.EXPIRED, 11);
    }

    @ParameterizedTest
    @StoreSource(embeddedOnly = "POSTGRESQL")
    void timersChangeWithTheState(Server server) {
        use(shops.on(server));
        shop.inTransaction(this::start);
        shop.transaction(TransactionDefinition.ISOLATION_DEFAULT).executeWithoutResult(status -> {
            change(Status.PAID);
            status.setRollbackOnly();
        });
        assertAfterMinutes(90, Status.RESERVED, 1);

        shop.inTransaction(() -> {
            change(Status.PAID);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    assertThat(hasTimers()).isFalse();
                    change(Status.RESERVED);
                    assertThat(hasTimers()).isTrue();
                }
            });
        });

        assertAfterMinutes(90, Status.RESERVED, 2);
        assertAfterMinutes(30, Status.EXPIRED, 12);
    }

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL, 0", "POSTGRESQL, 1", "MARIADB, 0", "MYSQL, 1"},
            embeddedOnly = "POSTGRESQL")
    void timeoutThatHasFiredLosesIfTheStateIsEnteredAgain(Server server, int reminders) {
        use(shops.on(server));
        start();
        assertAfterMinutes(60 * reminders, Status.RESERVED, reminders);
        // The callers of this instance would wait for their turn
        DURING_NEXT_ACTION.set(() -> onOtherThread(() -> assertThatNoException().isThrownBy(() -> {
            AtomicStateManager<Status, Void> elsewhere = otherInstance().of(definition, Long.toString(account));
            elsewhere.transitionTo(Status.PAID).orThrow();
            elsewhere.transitionTo(Status.RESERVED).orThrow();
        })));

        assertAfterMinutes(60, Status.RESERVED, reminders);

        assertThat(order().version()).isEqualTo(2);
        assertAfterMinutes(120, Status.EXPIRED, reminders + 11);
    }

    @ParameterizedTest
    @StoreSource(embeddedOnly = "POSTGRESQL")
    void removalTakesTheTimersAlongInItsTransaction(Server server) {
        use(shops.on(server));
        start();
        shop.transaction(TransactionDefinition.ISOLATION_DEFAULT).executeWithoutResult(status -> {
            states.remove(definition, Long.toString(account));
            status.setRollbackOnly();
        });
        assertAfterMinutes(60, Status.RESERVED, 1);

        states.remove(definition, Long.toString(account));

        assertThat(hasTimers()).isFalse();
        assertThat(shop.hasRow("coordination_state where state_key = ?", Long.toString(account)))
                .isFalse();
    }

    @Test
    void timeoutThatHasFiredIsDroppedWithItsEntity() {
        use(shops.on(Server.POSTGRESQL));
        start();
        DURING_NEXT_ACTION.set(() -> onOtherThread(() -> {
            otherInstance().remove(definition, Long.toString(account));
            otherInstance().start(definition, Long.toString(account));
        }));

        assertAfterMinutes(60, Status.RESERVED, 0);

        assertAfterMinutes(120, Status.EXPIRED, 11);
    }

    @Test
    void actionOfAReminderMayLeaveTheState() {
        use(shops.on(Server.H2));
        start();
        DURING_NEXT_ACTION.set(() -> assertThatNoException().isThrownBy(() -> order().transitionTo(Status.PAID)));

        assertAfterMinutes(180, Status.PAID, 1);
    }

    @Test
    void falseConditionAndReminderLeaveTheStateUsable() throws InterruptedException {
        use(shops.on(Server.H2));
        shop.outside.update("update account set visits = 1 where id = ?", account);
        AtomicStateManager<Status, Void> order = start();

        assertAfterMinutes(180, Status.RESERVED, 1);

        assertThat(order.transitionTo(Status.PAID).status()).isEqualTo(TransitionStatus.COMMITTED);
    }

    @Test
    void stateIsNotCommittedWithoutItsTimers() throws InterruptedException {
        use(shops.on(Server.H2));
        start().transitionTo(Status.PAID);
        shop.outside.execute("alter table coordination_outbox_timer add constraint refuse check (false) nocheck");
        try {
            assertThat(order().transitionTo(Status.RESERVED).status()).isEqualTo(TransitionStatus.REJECTED);
            assertThatThrownBy(() ->
                            shop.inTransaction(() -> assertThatThrownBy(() -> order().transitionTo(Status.RESERVED))
                                    .isInstanceOf(DataAccessException.class)))
                    .hasMessageContaining("could not be stored with its timeouts");
        } finally {
            shop.outside.execute("alter table coordination_outbox_timer drop constraint refuse");
        }
        assertThat(order().state()).isEqualTo(Status.PAID);
    }

    @Test
    void laterVersionsAddProlongAndRemoveTimeouts() {
        DataSource database = Server.H2.createDatabase();
        deploy(database, "none", () -> {
            change(Status.PAID);
            change(Status.RESERVED);
            assertThat(shop.hasRow("information_schema.tables where table_name like 'COORDINATION_OUTBOX%'"))
                    .isFalse();
        });
        deploy(database, "PT2H", () -> {
            start();
            assertAfterMinutes(90, Status.RESERVED, 1);
        });
        deploy(database, "PT3H", () -> {
            start();
            assertAfterMinutes(80, Status.RESERVED, 1);
            assertAfterMinutes(10, Status.EXPIRED, 11);
            account = shop.createAccount();
            start();
        });
        deploy(database, "removed", () -> {
            assertThatThrownBy(() -> assertAfterMinutes(180, Status.RESERVED, 1))
                    .hasMessageContaining("dead letter");
            assertThat(shop.bean(DurableListeners.class).deadLetters(null, 9).toString())
                    .contains("is not in the definition");
        });
    }

    @Test
    void shorterTimeoutWaitsForTheOldTimer() {
        DataSource database = Server.H2.createDatabase();
        deploy(database, "PT3H", this::start);
        deploy(database, "PT2H", () -> {
            assertAfterMinutes(170, Status.RESERVED, 1);
            assertAfterMinutes(10, Status.EXPIRED, 11);
        });
    }

    private void deploy(DataSource database, String expiry, Runnable test) {
        try (Shop version = Shop.start(
                database,
                Shop.Access.JDBC,
                List.of(Orders.class, TestTimers.class),
                "expiry=" + expiry,
                "coordination.messages.topics.coordination-timeouts-order.attempts=1")) {
            use(version);
            test.run();
        }
    }

    @Test
    void timeoutsThatCouldNotRunAreRefused() {
        use(shops.on(Server.H2));
        var door = StateDefinition.<String, Void>named("door")
                .initial("open")
                .transition("open", "shut", shut -> shut.after(HOUR));

        assertThat(door.build().toMermaid()).contains("s0 --> s1 : after PT1H");
        assertThatThrownBy(() -> states.start(door.build(), "1")).hasMessageContaining("must be a singleton bean");
        assertThatThrownBy(() -> shop.bean(StateManagers.class).start(definition))
                .hasMessageContaining("Use SharedStates");
        assertThatThrownBy(() -> states.of(new Orders().order(shop.jdbc, "none"), "1"))
                .hasMessageContaining("has the same name");
        assertThatThrownBy(() -> door.internal("open", ring -> ring.after(Duration.ZERO)))
                .hasMessageContaining("longer than zero");
        assertThatThrownBy(door.internal("open", ring -> ring.after(HOUR.multipliedBy(2)))::build)
                .hasMessageContaining("the timeout after 2 h never happens");
    }
}
