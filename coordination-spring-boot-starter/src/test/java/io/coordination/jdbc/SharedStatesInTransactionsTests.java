package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.jdbc.internal.connection.PoolState;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import io.coordination.state.TransitionStatus;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests how the callers of one instance take turns in their transactions, and how an entity is removed. */
@Tag("integration")
@Timeout(120)
class SharedStatesInTransactionsTests {

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final AtomicReference<Runnable> duringNextCharge = new AtomicReference<>(() -> {});
    private final String key = UUID.randomUUID().toString();
    private final StateDefinition<String, String> order = StateDefinition.<String, String>named("order")
            .initial("reserved")
            .transition(
                    "reserved",
                    "paid",
                    pay -> pay.on("pay")
                            .then(
                                    "charge",
                                    context -> {
                                        log.add("charge");
                                        duringNextCharge.getAndSet(() -> {}).run();
                                    },
                                    context -> log.add("refund")))
            .transition("paid", "returned", back -> back.on("return"))
            .transition("reserved", "cancelled", cancel -> cancel.on("cancel"))
            .transition(
                    "paid",
                    "shipped",
                    ship -> ship.on("ship").recover(Duration.ofHours(1), context -> log.add("recover")))
            .build();

    @AutoClose
    private final StateManagers managers = StateManagers.builder()
            .transactions(new SpringTransactions(PoolState::hasSpareConnection))
            .build();

    private SharedStates states;
    private TransactionTemplate transaction;
    private JdbcTemplate jdbc;

    private void use(DataSource pool) {
        RealDatabase.runScript(pool, StateTable.SCRIPT, sql -> sql);
        JdbcTransactionManager manager = new JdbcTransactionManager(pool);
        manager.addListener(new EndedTransactions());
        transaction = new TransactionTemplate(manager);
        states = new SharedStates(managers, new JdbcStateStore(pool));
        jdbc = new JdbcTemplate(pool);
    }

    private AtomicStateManager<String, String> order() {
        return states.of(order, key);
    }

    private TransitionStatus fire(String event) {
        try {
            return order().fire(event).status();
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    private static <T> FutureTask<T> onOtherThread(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        new Thread(task).start();
        return task;
    }

    private List<String> rows() {
        return jdbc.queryForList("select machine from coordination_state where state_key = ?", String.class, key);
    }

    @ParameterizedTest
    @StoreSource
    void nextCallerWaitsForTheCommitAndSeesIt(RealDatabase database) throws Exception {
        use(database.dataSource());

        FutureTask<TransitionStatus> second = transaction.execute(status -> {
            fire("pay");
            FutureTask<TransitionStatus> waiter = onOtherThread(() -> transaction.execute(other -> fire("pay")));
            Shop.await(() -> order().waiting() == 1);
            assertThat(fire("ship")).isEqualTo(TransitionStatus.COMMITTED);
            return waiter;
        });

        assertThat(second.get()).isEqualTo(TransitionStatus.NOT_PERMITTED);
        assertThat(log).containsExactly("charge");
    }

    @ParameterizedTest
    @StoreSource({"MARIADB", "MYSQL"})
    void databaseEndsTheDeadlockOfOppositeOrders(RealDatabase database) throws Exception {
        use(database.dataSource());
        // With this limit, a caller that waits for its turn is rejected before it would go ahead
        try (StateManagers limited = StateManagers.builder()
                .transactions(new SpringTransactions())
                .waitAtMost(Duration.ofSeconds(4))
                .build()) {
            states = new SharedStates(limited, new JdbcStateStore(database.dataSource()));
            List<String> keys = List.of(key, key + "-2");
            for (String each : keys) {
                states.of(order, each).fire("pay").orThrow();
            }
            CyclicBarrier bothHaveOne = new CyclicBarrier(2);

            var outcomes = IntStream.range(0, 2)
                    .mapToObj(first -> onOtherThread(() -> transaction.execute(status -> {
                        try {
                            states.of(order, keys.get(first)).fire("return").orThrow();
                            bothHaveOne.await();
                            return states.of(order, keys.get(1 - first))
                                    .fire("return")
                                    .status()
                                    .name();
                        } catch (Exception failure) {
                            status.setRollbackOnly();
                            return failure instanceof PessimisticLockingFailureException
                                    ? "deadlock"
                                    : failure.toString();
                        }
                    })))
                    .toList();

            assertThat(List.of(outcomes.get(0).get(), outcomes.get(1).get()))
                    .containsExactlyInAnyOrder("COMMITTED", "deadlock");
        }
    }

    @Test
    void callerWhoseRowBlocksTheRunningActionGoesAhead() throws Exception {
        use(RealDatabase.H2.dataSource());
        jdbc.update("insert into sale (seat, token) values (?, 0)", key);
        Runnable update = () -> jdbc.update("update sale set token = token + 1 where seat = ?", key);
        duringNextCharge.set(update);

        FutureTask<TransitionStatus> payment = transaction.execute(status -> {
            update.run();
            FutureTask<TransitionStatus> blocked = onOtherThread(() -> transaction.execute(other -> fire("pay")));
            Shop.await(() -> log.contains("charge"));
            assertThat(fire("cancel")).isEqualTo(TransitionStatus.COMMITTED);
            return blocked;
        });

        assertThat(payment.get()).isEqualTo(TransitionStatus.CONFLICT);
        assertThat(log).containsExactly("charge", "refund");
    }

    @Test
    void callerWithTheLastConnectionDoesNotWaitForOneThatNeedsIt() throws Exception {
        try (HikariDataSource pool = new HikariDataSource();
                StateManagers impatient = StateManagers.builder()
                        .transactions(new SpringTransactions(PoolState::hasSpareConnection))
                        .waitAtMost(Duration.ZERO)
                        .build()) {
            pool.setJdbcUrl(RealDatabase.H2.url());
            pool.setMaximumPoolSize(1);
            use(pool);
            states = new SharedStates(impatient, new JdbcStateStore(pool));
            CompletableFuture<Boolean> isPoolFull = new CompletableFuture<>();
            duringNextCharge.set(isPoolFull::join);
            FutureTask<TransitionStatus> payment = onOtherThread(() -> fire("pay"));
            Shop.await(() -> log.contains("charge"));

            TransitionStatus cancellation = transaction.execute(status -> {
                isPoolFull.complete(true);
                return fire("cancel");
            });

            assertThat(cancellation).isEqualTo(TransitionStatus.COMMITTED);
            assertThat(payment.get()).isEqualTo(TransitionStatus.CONFLICT);
        }
    }

    @ParameterizedTest
    @StoreSource(value = {"H2, 2", "POSTGRESQL, 2", "POSTGRESQL, 4", "MARIADB, 4", "MYSQL, 4"})
    void removalLeavesNoRowOfARecoverableTransition(RealDatabase database, int isolation) {
        use(database.dataSource());
        transaction.setIsolationLevel(isolation);
        Runnable ship = () -> assertThat(List.of(fire("pay"), fire("ship"))).containsOnly(TransitionStatus.COMMITTED);
        transaction.executeWithoutResult(status -> ship.run());
        assertThat(rows()).containsExactlyInAnyOrder("order", "order, begun");

        transaction.executeWithoutResult(status -> {
            states.remove(order, key);
            ship.run();
            states.remove(order, key);
            // A crash before the commit must still find the shipment
            assertThat(CompletableFuture.supplyAsync(this::rows, task -> new Thread(task).start())
                            .join())
                    .contains("order, begun");
        });

        assertThat(rows()).isEmpty();
        assertThat(order().state()).isEqualTo("reserved");
        assertThat(log).containsExactly("charge", "charge");
    }

    @Test
    void oldHandleOfAnotherInstanceLeavesNoRowAfterARemoval() throws Exception {
        use(RealDatabase.H2.dataSource());
        fire("pay");
        var old = new SharedStates(managers, new JdbcStateStore(RealDatabase.H2.dataSource())).of(order, key);
        states.remove(order, key);

        transaction.executeWithoutResult(status -> assertThatNoException()
                .isThrownBy(() -> assertThat(old.fire("ship").status()).isEqualTo(TransitionStatus.CONFLICT)));

        assertThat(rows()).isEmpty();
    }

    @Test
    void handleSurvivesTheRollbackToASavepoint() {
        use(RealDatabase.H2.dataSource());
        AtomicStateManager<String, String> handle = order();

        transaction.executeWithoutResult(status -> {
            Object savepoint = status.createSavepoint();
            assertThatNoException().isThrownBy(() -> handle.fire("pay").orThrow());
            status.rollbackToSavepoint(savepoint);
            assertThatNoException().isThrownBy(() -> handle.fire("cancel").orThrow());
        });

        assertThat(List.of(handle.state(), order().state())).containsOnly("cancelled");
        assertThat(log).containsExactly("charge", "refund");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void failedFollowUpIsLoggedAndTheTransactionCommits(CapturedOutput output) {
        use(RealDatabase.H2.dataSource());
        duringNextCharge.set(() -> {
            fire("cancel");
            var ignored = order().transitionToAsync("reserved");
            var received = order().fireAsync("pay")
                    .thenAccept(result -> log.add(result.status().name()));
        });

        transaction.executeWithoutResult(status -> fire("pay"));

        assertThat(order().state()).isEqualTo("paid");
        assertThat(output)
                .contains("order " + key
                        + ": an action or a listener has requested event cancel, which ended with NOT_PERMITTED")
                .contains("has requested state reserved")
                .doesNotContain("has requested event pay");
        assertThat(log).containsExactly("charge", "NOT_PERMITTED");
    }

    @Test
    void handlesShareTheStoreThatWritesOutsideOfTransactions() {
        JdbcStateStore store = new JdbcStateStore(RealDatabase.H2.dataSource());

        assertThat(store.outsideOfTransactions())
                .isSameAs(store.outsideOfTransactions())
                .isNotSameAs(store);
    }
}
