package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.ProcessId;
import io.coordination.TransactionAbortedException;
import io.coordination.causal.MessageId;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationState;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import io.coordination.state.TransitionBuilder;
import io.coordination.state.TransitionStatus;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionException;

/**
 * Tests the starter's database writes in every transactional context from which an application may call the starter.
 */
@ParameterizedClass(name = "{0}, auto-commit {1}")
@StoreSource({
    "H2, true",
    "H2, false",
    "POSTGRESQL, true",
    "POSTGRESQL, false",
    "MARIADB, true",
    "MARIADB, false",
    "MYSQL, true",
    "MYSQL, false"
})
@Tag("integration")
class CallersTransactionTests {

    /**
     * The expected outcomes, identical for every database and pool. Kept: the write persists. Undone: the write is
     * rolled back with the transaction. Refused: the caller receives an exception and nothing is written. Either: kept
     * or refused, because some databases reject every statement in that context.
     */
    private static final String EXPECTED = """
                                                guard    inbox    state    notify   acquire  renew    release  shutout  sweep    charge   refund   action   undo
            no transaction                      refused  kept     kept     kept     kept     kept     kept     kept     kept     kept     kept     kept     kept
            in transaction                      kept     kept     kept     kept     kept     kept     kept     kept     kept     kept     kept     kept     kept
            in rolled back transaction          undone   undone   undone   undone   kept     kept     kept     kept     kept     undone   kept     undone   kept
            in rolled back savepoint            undone   undone   undone   undone   kept     kept     kept     kept     kept     undone   kept     undone   kept
            in requires new                     kept     kept     kept     kept     kept     kept     kept     kept     kept     kept     kept     kept     kept
            in other data source                refused  kept     kept     kept     kept     kept     kept     kept     kept     kept     kept     kept     kept
            in read only transaction            either   either   either   either   kept     kept     kept     kept     kept     kept     kept     either   kept
            after failed statement              either   either   either   either   kept     kept     kept     kept     kept     either   kept     either   either
            after commit                        refused  kept     kept     kept     kept     kept     kept     kept     kept     kept     kept     kept     kept
            after completion                    refused  kept     kept     kept     kept     kept     kept     kept     kept     kept     kept     kept     kept
            joined after completion             refused  kept     kept     kept     kept     kept     kept     kept     kept     kept     kept     kept     kept
            """;

    static final StateDefinition<String, String> ORDER = StateDefinition.<String, String>named("order")
            .initial("new")
            .ends("paid")
            .transition("new", "paid", transition -> transition.on("pay"))
            .build();

    private final HikariDataSource dataSource;
    private final HikariDataSource otherDataSource;
    private final JdbcTemplate externalJdbc;
    private final LockTable lockTable;
    private final JdbcLeaseStore leaseStore;
    private final JdbcFencingGuard guard;
    private final StateManagers managers =
            StateManagers.builder().transactions(new SpringTransactions()).build();
    private final SharedStates states;
    private final Set<String> notifiedKeys = ConcurrentHashMap.newKeySet();
    private final Set<String> chargedKeys = ConcurrentHashMap.newKeySet();
    private final AtomicOperationExecutor operations = new OperationExecutorBuilder()
            .surroundings(new SpringTransactions())
            .build();

    CallersTransactionTests(RealDatabase database, boolean autoCommit) {
        dataSource = pool(database.unpooledDataSource(), autoCommit);
        JdbcDataSource otherDatabase = new JdbcDataSource();
        otherDatabase.setURL("jdbc:h2:mem:elsewhere;DB_CLOSE_DELAY=-1");
        otherDataSource = pool(otherDatabase, autoCommit);
        externalJdbc = new JdbcTemplate(database.dataSource());
        RealDatabase.runScript(database.dataSource(), StateTable.SCRIPT, sql -> sql);
        lockTable = StoppedClock.newTable(database.dataSource());
        leaseStore = new JdbcLeaseStore(dataSource, lockTable, Duration.ofSeconds(30), null);
        guard = new JdbcFencingGuard(dataSource);
        states = new SharedStates(managers, new JdbcStateStore(dataSource));
    }

    private static HikariDataSource pool(DataSource database, boolean autoCommit) {
        HikariDataSource pool = new HikariDataSource();
        pool.setDataSource(database);
        pool.setAutoCommit(autoCommit);
        pool.setMaximumPoolSize(3);
        return pool;
    }

    @AfterEach
    void close() {
        operations.close();
        managers.close();
        dataSource.close();
        otherDataSource.close();
    }

    @Test
    void reportedOutcomeMatchesTheDatabaseInEveryContext() {
        List<String> lines = EXPECTED.lines().toList();
        StringBuilder actual = new StringBuilder(lines.get(0)).append('\n');
        Iterator<String> rows = lines.listIterator(1);
        for (TransactionScenario scenario : TransactionScenario.values()) {
            String expected = rows.next();
            String name = scenario.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            StringBuilder line = new StringBuilder(String.format("%-36s", name));
            for (Call call : Call.values()) {
                String outcome = outcome(scenario, call);
                boolean isEither = expected.startsWith("either", line.length())
                        && Set.of("kept", "refused").contains(outcome);
                line.append(String.format("%-9s", isEither ? "either" : outcome));
            }
            actual.append(line.toString().stripTrailing()).append('\n');
        }
        assertThat(actual.toString()).isEqualTo(EXPECTED);
    }

    @Test
    void operationHoldsItsKeyUntilTheTransactionEnds() {
        List<TransactionScenario> checked = new ArrayList<>();
        List<TransactionScenario> notHeld = new ArrayList<>();
        for (TransactionScenario scenario : TransactionScenario.values()) {
            Operation<Boolean> operation = Operation.of("pay", context -> true).withKey(scenario.name());
            try {
                scenario.execute(
                        () -> {
                            execute(operation);
                            if (operations.submit(operation).state() != OperationState.QUEUED) {
                                notHeld.add(scenario);
                            }
                            checked.add(scenario);
                        },
                        dataSource,
                        otherDataSource);
            } catch (TransactionException | TransactionAbortedException completionFailure) {
                // Expected, for example on PostgreSQL after a failed statement
            }
        }
        // Spring only logs exceptions thrown after a transaction completes, so verify that every check ran
        assertThat(checked).containsExactly(TransactionScenario.values());
        assertThat(notHeld)
                .containsExactly(
                        TransactionScenario.NO_TRANSACTION,
                        TransactionScenario.AFTER_COMMIT,
                        TransactionScenario.AFTER_COMPLETION,
                        TransactionScenario.JOINED_AFTER_COMPLETION);
    }

    private void execute(Operation<Boolean> operation) {
        try {
            assertThat(operations.execute(operation)).isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void listenerRunsInItsOwnTransaction() {
        String key = UUID.randomUUID().toString();
        JdbcTemplate jdbc = new JdbcTemplate(dataSource);
        TransactionScenario.transaction(dataSource).executeWithoutResult(status -> {
            AtomicStateManager<String, String> order = states.of(ORDER, key);
            Object unused = order.watch((before, after) -> TransactionScenario.transaction(dataSource)
                    .executeWithoutResult(
                            innerStatus -> jdbc.update("insert into sale (seat, token) values (?, 1)", key)));
            pay(order);
        });
        assertThat(rowExists("sale where seat = ?", key)).isTrue();
    }

    private String outcome(TransactionScenario scenario, Call call) {
        String key = UUID.randomUUID().toString();
        AtomicBoolean isRefused = new AtomicBoolean();
        try {
            call.prepare(this, key);
            scenario.execute(
                    () -> {
                        try {
                            call.run(this, key);
                        } catch (Exception refusal) {
                            isRefused.set(true);
                            throw new IllegalStateException(refusal);
                        }
                    },
                    dataSource,
                    otherDataSource);
        } catch (Exception completionFailure) {
            // PostgreSQL refuses to commit after a failed statement. Writes made on a separate connection still persist
            isRefused.compareAndSet(false, !call.isKept(this, key));
        }
        if (call.isKept(this, key)) {
            return isRefused.get() ? "MISMATCH" : "kept";
        }
        return isRefused.get() ? "refused" : "undone";
    }

    /** The calls under test, in the column order of the expected table. */
    private enum Call {
        GUARD {
            @Override
            void run(CallersTransactionTests test, String key) {
                test.guard.check(Resource.of("seat", key), new FencingToken(7));
            }

            @Override
            boolean isKept(CallersTransactionTests test, String key) {
                return test.rowExists("coordination_fence where lock_key = ?", key);
            }
        },
        INBOX {
            @Override
            void run(CallersTransactionTests test, String key) throws Exception {
                new JdbcInbox(test.dataSource, new JdbcTransactionManager(test.dataSource), key)
                        .handleOnce("board", new MessageId(new ProcessId("box-b", 17), 1), () -> {});
            }

            @Override
            boolean isKept(CallersTransactionTests test, String key) {
                return test.rowExists("coordination_inbox where receiver = ?", key);
            }
        },
        STATE {
            @Override
            void run(CallersTransactionTests test, String key) throws Exception {
                AtomicStateManager<String, String> order = test.states.of(ORDER, key);
                Object unused = order.watch((before, after) -> test.notifiedKeys.add(key));
                pay(order);
            }

            @Override
            boolean isKept(CallersTransactionTests test, String key) {
                return test.rowExists("coordination_state where state = 'paid' and state_key = ?", key);
            }
        },
        /** The notification of a state change. */
        NOTIFY {
            @Override
            void run(CallersTransactionTests test, String key) throws Exception {
                STATE.run(test, key);
            }

            @Override
            boolean isKept(CallersTransactionTests test, String key) {
                return test.notifiedKeys.contains(key);
            }
        },
        ACQUIRE {
            @Override
            void run(CallersTransactionTests test, String key) throws Exception {
                test.leaseStore.acquire(request(key, 100));
            }

            @Override
            boolean isKept(CallersTransactionTests test, String key) {
                return test.rowExists(test.lockTable.name() + " where owner <> '' and lock_key = ?", key);
            }
        },
        RENEW {
            @Override
            void prepare(CallersTransactionTests test, String key) throws Exception {
                ACQUIRE.run(test, key);
            }

            @Override
            void run(CallersTransactionTests test, String key) throws Exception {
                test.leaseStore.renew(request(key, 1_000));
            }

            @Override
            boolean isKept(CallersTransactionTests test, String key) {
                return test.rowExists(
                        test.lockTable.name() + " where lease_until > token_base + 900000000 and lock_key = ?", key);
            }
        },
        RELEASE {
            @Override
            void prepare(CallersTransactionTests test, String key) throws Exception {
                ACQUIRE.run(test, key);
            }

            @Override
            void run(CallersTransactionTests test, String key) throws Exception {
                test.leaseStore.release(
                        Resource.of("seat", key), request(key, 1).ticket());
            }

            @Override
            boolean isKept(CallersTransactionTests test, String key) {
                return test.rowExists(test.lockTable.name() + " where owner = '' and lock_key = ?", key);
            }
        },
        /** Fencing off later writes by a holder that has lost its lease. */
        SHUT_OUT {
            @Override
            void run(CallersTransactionTests test, String key) {
                test.guard.shutOut(Resource.of("seat", key), new FencingToken(7));
            }

            @Override
            boolean isKept(CallersTransactionTests test, String key) {
                return GUARD.isKept(test, key);
            }
        },
        /** Deleting the row of a lock that has been unused for a long time. */
        SWEEP {
            @Override
            void prepare(CallersTransactionTests test, String key) throws Exception {
                ACQUIRE.run(test, key);
                test.externalJdbc.update(
                        "update " + test.lockTable.name() + " set lease_until = 0, token_base = 0 where lock_key = ?",
                        key);
            }

            @Override
            void run(CallersTransactionTests test, String key) throws Exception {
                assertThat(test.leaseStore.sweep(Duration.ofDays(1))).isEqualTo(1);
            }

            @Override
            boolean isKept(CallersTransactionTests test, String key) {
                return !test.rowExists(test.lockTable.name() + " where lock_key = ?", key);
            }
        },
        /** The external side effect of an operation that has a rollback. */
        CHARGE {
            @Override
            void run(CallersTransactionTests test, String key) {
                test.execute(Operation.of("charge", context -> test.chargedKeys.add(key))
                        .withRollback(context -> test.chargedKeys.remove(key)));
            }

            @Override
            boolean isKept(CallersTransactionTests test, String key) {
                return test.chargedKeys.contains(key);
            }
        },
        /** The write made by the rollback of a failed operation. */
        REFUND {
            @Override
            void run(CallersTransactionTests test, String key) {
                assertThatIllegalStateException()
                        .isThrownBy(() -> test.execute(Operation.<Boolean>of("charge", context -> {
                                    throw new IllegalStateException("declined");
                                })
                                .withRollback(context -> test.refund(key))));
            }

            @Override
            boolean isKept(CallersTransactionTests test, String key) {
                return test.rowExists("sale where seat = ?", key);
            }
        },
        /** The external side effect of a transition action that has a rollback. */
        ACTION {
            @Override
            void run(CallersTransactionTests test, String key) {
                pay(test.states.of(
                        orderWithCharge(context -> test.chargedKeys.add(key), context -> test.chargedKeys.remove(key)),
                        key));
            }

            @Override
            boolean isKept(CallersTransactionTests test, String key) {
                return CHARGE.isKept(test, key);
            }
        },
        /** The write made by the rollback of an action after a later action has failed. */
        UNDO {
            @Override
            void run(CallersTransactionTests test, String key) throws Exception {
                StateDefinition<String, String> order =
                        orderWithCharge(context -> context.onRollback(undo -> test.refund(key)), context -> {});
                assertThat(test.states.of(order, key).fire("fail").status()).isEqualTo(TransitionStatus.ACTION_FAILED);
            }

            @Override
            boolean isKept(CallersTransactionTests test, String key) {
                return REFUND.isKept(test, key);
            }
        };

        private static StateDefinition<String, String> orderWithCharge(
                TransitionBuilder.Work<String, String> charge, TransitionBuilder.Work<String, String> refund) {
            return StateDefinition.<String, String>named("charged order")
                    .initial("new")
                    .transition(
                            "new", "paid", transition -> transition.on("pay").then("charge", charge, refund))
                    .transition(
                            "new",
                            "failed",
                            transition -> transition
                                    .on("fail")
                                    .then("charge", charge, refund)
                                    .then("print", context -> {
                                        throw new IllegalStateException("no paper");
                                    }))
                    .build();
        }

        void prepare(CallersTransactionTests test, String key) throws Exception {}

        abstract void run(CallersTransactionTests test, String key) throws Exception;

        /** Whether the effect is visible outside the transaction. */
        abstract boolean isKept(CallersTransactionTests test, String key);
    }

    private static void pay(AtomicStateManager<String, String> order) {
        try {
            order.fire("pay").orThrow();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void refund(String key) {
        TransactionScenario.transaction(dataSource)
                .executeWithoutResult(innerStatus ->
                        new JdbcTemplate(dataSource).update("insert into sale (seat, token) values (?, 1)", key));
    }

    private boolean rowExists(String tableAndCondition, String key) {
        Integer count = externalJdbc.queryForObject("select count(*) from " + tableAndCondition, Integer.class, key);
        return count != null && count > 0;
    }

    private static LeaseRequest request(String key, int seconds) {
        ProcessId self = new ProcessId("a", 1);
        return new LeaseRequest(
                Resource.of("seat", key),
                new Ticket(1, self),
                Duration.ofSeconds(seconds),
                new Holder(self, "test"),
                new Moment(0, 0));
    }
}
