package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import io.coordination.state.TransitionResult;
import io.coordination.state.TransitionStatus;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;

/** Verifies that a transaction that the database rolls back or rejects leaves no partial changes. */
@Timeout(60)
@ParameterizedClass
@StoreSource
@Tag("integration")
class AbortedTransactionTests {

    private final RealDatabase database;
    private final DataSource dataSource;
    private final JdbcTemplate jdbc;
    private final StateManagers managers = StateManagers.create();
    private final SharedStates states;
    private final AtomicInteger chargeCount = new AtomicInteger();
    private final String runId = UUID.randomUUID().toString();

    private final StateDefinition<String, String> order = StateDefinition.<String, String>named("order")
            .initial("new")
            .ends("reserved", "paid")
            .transition("new", "open", transition -> transition.on("open"))
            .transition("open", "reserved", transition -> transition.on("reserve"))
            .transition(
                    "open",
                    "paid",
                    transition -> transition
                            .on("pay")
                            .then(
                                    "charge",
                                    context -> chargeCount.incrementAndGet(),
                                    context -> chargeCount.decrementAndGet()))
            .transition(
                    "open",
                    "paid",
                    transition -> transition
                            .on("pay later")
                            .then("charge", context -> chargeAndAssertConflict())
                            .recover(Duration.ofHours(1), context -> chargeCount.decrementAndGet()))
            .build();

    AbortedTransactionTests(RealDatabase database) {
        this.database = database;
        dataSource = database.dataSource();
        jdbc = new JdbcTemplate(dataSource);
        RealDatabase.runScript(dataSource, StateTable.SCRIPT, sql -> sql);
        states = new SharedStates(managers, new JdbcStateStore(dataSource));
    }

    @AfterEach
    void close() {
        managers.close();
    }

    @Test
    void deadlockVictimFailsAndIsRolledBack() throws Exception {
        states.of(order, runId + "a").fire("open").orThrow();
        states.of(order, runId + "b").fire("open").orThrow();
        CyclicBarrier bothHoldOneRow = new CyclicBarrier(2);

        List<Throwable> failures = new ArrayList<>();
        for (CompletableFuture<Void> future :
                List.of(reserveAndPay("a", "b", bothHoldOneRow), reserveAndPay("b", "a", bothHoldOneRow))) {
            try {
                future.join();
            } catch (CompletionException e) {
                failures.add(e.getCause());
            }
        }

        assertThat(failures).singleElement().isInstanceOf(DataAccessException.class);
        assertThat(chargeCount).hasValue(1);
        assertThat(countSales()).isEqualTo(1);
    }

    private CompletableFuture<Void> reserveAndPay(String keyToReserve, String keyToPay, CyclicBarrier bothHoldOneRow) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        new Thread(() -> {
                    try {
                        TransactionScenario.transaction(dataSource).executeWithoutResult(status -> {
                            if (database == RealDatabase.POSTGRESQL) {
                                jdbc.execute("set local deadlock_timeout = 10");
                            }
                            sell();
                            fire(keyToReserve, "reserve");
                            await(bothHoldOneRow);
                            fire(keyToPay, "pay");
                        });
                        done.complete(null);
                    } catch (RuntimeException | Error e) {
                        done.completeExceptionally(e);
                    }
                })
                .start();
        return done;
    }

    @Test
    void lockTimeoutLeavesStateUnchangedAndUndoesActions() throws Exception {
        states.of(order, runId).fire("open").orThrow();
        try (HikariDataSource shortTimeoutPool = new HikariDataSource()) {
            shortTimeoutPool.setDataSource(database.unpooledDataSource());
            shortTimeoutPool.setMaximumPoolSize(1);
            shortTimeoutPool.setConnectionInitSql(
                    switch (database) {
                        case H2 -> "set lock_timeout 10";
                        case POSTGRESQL -> "set lock_timeout = 10";
                        default -> "set innodb_lock_wait_timeout = 0";
                    });
            SharedStates otherStates = new SharedStates(managers, new JdbcStateStore(shortTimeoutPool));

            TransactionScenario.transaction(dataSource).executeWithoutResult(status -> {
                fire("", "reserve");
                assertThat(otherStates.of(order, runId).fireAsync("pay").join().status())
                        .isEqualTo(TransitionStatus.CONFLICT);
            });
        }
        assertThat(chargeCount).hasValue(0);
        assertThat(states.of(order, runId).state()).isEqualTo("reserved");
    }

    @Test
    void stateWithLongKeyCanChange() {
        String longKey = "k".repeat(600);
        fire(longKey + "1", "open");
        assertThat(states.of(order, runId + longKey + "1").state()).isEqualTo("open");
        assertThat(states.of(order, runId + longKey + "2").state()).isEqualTo("new");
    }

    @Test
    void snapshotConflictNeverCommitsPartOfTransaction() throws Exception {
        states.of(order, runId).fire("open").orThrow();
        try (HikariDataSource repeatableReadPool = new HikariDataSource()) {
            repeatableReadPool.setDataSource(database.unpooledDataSource());
            repeatableReadPool.setTransactionIsolation("TRANSACTION_REPEATABLE_READ");
            if (database == RealDatabase.MARIADB) {
                repeatableReadPool.setConnectionInitSql("set innodb_snapshot_isolation = on");
            }
            SharedStates snapshotStates = new SharedStates(managers, new JdbcStateStore(repeatableReadPool));
            try {
                TransactionScenario.transaction(repeatableReadPool).executeWithoutResult(status -> {
                    sell(repeatableReadPool);
                    AtomicStateManager<String, String> manager = snapshotStates.of(order, runId);
                    CompletableFuture.runAsync(() -> fire("", "reserve")).join();
                    assertThat(fire(manager, "pay").isDone()).isFalse();
                    sell(repeatableReadPool);
                });
            } catch (DataAccessException expected) {
                // Expected on PostgreSQL and MariaDB, which abort the whole transaction
            }
        }
        assertThat(countSales()).isIn(0, 2);
        assertThat(chargeCount).hasValue(0);
        assertThat(states.of(order, runId).state()).isEqualTo("reserved");
    }

    @Test
    void recoverableActionsAreUndoneAfterRollback() throws Exception {
        states.of(order, runId).fire("open").orThrow();

        TransactionScenario.transaction(dataSource).executeWithoutResult(status -> {
            sell();
            fire("", "pay later");
            status.setRollbackOnly();
        });

        assertThat(chargeCount).hasValue(1);
        assertThat(states.of(order, runId).state()).isEqualTo("open");
        assertThat(chargeCount).hasValue(0);
        TransactionScenario.transaction(dataSource).executeWithoutResult(status -> fire("", "pay later"));
        assertThat(states.of(order, runId).state()).isEqualTo("paid");
        assertThat(chargeCount).hasValue(1);
    }

    /**
     * Increments the charge count, and verifies that another instance gets a conflict. The start of the actions is
     * already visible to it, as it would be after a crash.
     */
    private void chargeAndAssertConflict() {
        SharedStates otherInstance = new SharedStates(managers, new JdbcStateStore(dataSource));
        chargeCount.incrementAndGet();
        assertThat(CompletableFuture.supplyAsync(() -> fire(otherInstance.of(order, runId), "reserve"))
                        .join()
                        .status())
                .isEqualTo(TransitionStatus.CONFLICT);
    }

    @Test
    void messageIsNotHandledIfItsTransactionWasRolledBack() throws Exception {
        JdbcInbox inbox = new JdbcInbox(dataSource, new JdbcTransactionManager(dataSource), runId);
        MessageId message = new MessageId(new ProcessId("box-b", 17), 1);

        assertThatThrownBy(() -> inbox.handleOnce("board", message, () -> {
                    sell();
                    // Simulates a deadlock that the handler has caught
                    jdbc.execute((ConnectionCallback<Void>) AbortedTransactionTests::rollBack);
                    sell();
                }))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("box-b/17#1 counts as not handled by \"board\"");

        assertThat(countSales()).isZero();
        assertThat(inbox.handleOnce("board", message, this::sell)).isTrue();
        assertThat(countSales()).isEqualTo(1);
    }

    private static Void rollBack(Connection connection) throws SQLException {
        connection.rollback();
        return null;
    }

    private void fire(String key, String event) {
        fire(states.of(order, runId + key), event).orThrow();
    }

    private static TransitionResult<String> fire(AtomicStateManager<String, String> order, String event) {
        try {
            return order.fire(event);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void await(CyclicBarrier barrier) {
        try {
            barrier.await();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private void sell() {
        sell(dataSource);
    }

    private void sell(DataSource pool) {
        new JdbcTemplate(pool).update("insert into sale (seat, token) values (?, 1)", runId);
    }

    private int countSales() {
        Integer count = jdbc.queryForObject("select count(*) from sale where seat = ?", Integer.class, runId);
        return count == null ? 0 : count;
    }
}
