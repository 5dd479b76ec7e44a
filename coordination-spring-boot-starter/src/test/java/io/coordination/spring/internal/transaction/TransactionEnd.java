package io.coordination.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The ways in which a transaction can end. Each runs the given work in the transaction first. */
enum TransactionEnd {
    COMMIT,
    EXCEPTION,
    ROLLBACK_ONLY,
    ROLLBACK_TO_SAVEPOINT,
    CAUGHT_DUPLICATE_KEY,
    CAUGHT_DUPLICATE_KEY_IN_SAVEPOINT,
    CAUGHT_LOCK_TIMEOUT,
    CAUGHT_DEADLOCK,
    TRUNCATED_TABLE,
    TRUNCATED_TABLE_AND_CAUGHT_DUPLICATE_KEY,
    OPTIMIZED_TABLE,
    KILLED_CONNECTION,
    FAILING_CALLBACK,
    FAILING_FLUSH,
    DEFERRED_CONSTRAINT;

    private static final String LOCK_ROW = "select id from account where id = ? for update";

    /** Whether the work is committed. PostgreSQL rolls back after any error, and the others only after a deadlock. */
    boolean commitsOn(Server server) {
        return switch (this) {
            case COMMIT, CAUGHT_DUPLICATE_KEY_IN_SAVEPOINT, TRUNCATED_TABLE, OPTIMIZED_TABLE -> true;
            case CAUGHT_DUPLICATE_KEY, TRUNCATED_TABLE_AND_CAUGHT_DUPLICATE_KEY, CAUGHT_LOCK_TIMEOUT ->
                server != Server.POSTGRESQL;
            default -> false;
        };
    }

    /** Whether the application has asked for the rollback, and so gets no exception. */
    boolean isRequestedRollback() {
        return this == ROLLBACK_ONLY || this == ROLLBACK_TO_SAVEPOINT;
    }

    /** Spring has no savepoints with Hibernate. */
    static List<TransactionEnd> possibleIn(Shop shop) {
        return Stream.of(values())
                .filter(end -> end != ROLLBACK_TO_SAVEPOINT || !shop.usesJpa())
                .toList();
    }

    /** Must be called in a transaction. */
    void runAfter(Runnable work, Server server, Shop shop) {
        if (this == ROLLBACK_TO_SAVEPOINT) {
            TransactionTemplate nested = shop.transaction(TransactionDefinition.ISOLATION_DEFAULT);
            nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
            nested.executeWithoutResult(status -> {
                work.run();
                status.setRollbackOnly();
            });
            return;
        }
        work.run();
        switch (this) {
            case EXCEPTION -> throw new IllegalStateException("out of stock");
            case ROLLBACK_ONLY ->
                TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
            case CAUGHT_DUPLICATE_KEY -> catchDuplicateKey(shop);
            case CAUGHT_DUPLICATE_KEY_IN_SAVEPOINT -> {
                shop.jdbc.execute("savepoint attempt");
                catchDuplicateKey(shop);
                shop.jdbc.execute("rollback to savepoint attempt");
            }
            case CAUGHT_LOCK_TIMEOUT -> catchLockTimeout(shop);
            case CAUGHT_DEADLOCK -> catchDeadlock(server, shop);
            case TRUNCATED_TABLE -> shop.jdbc.execute("truncate table coupon");
            case TRUNCATED_TABLE_AND_CAUGHT_DUPLICATE_KEY -> {
                shop.jdbc.execute("truncate table coupon");
                catchDuplicateKey(shop);
            }
            case OPTIMIZED_TABLE ->
                shop.jdbc.execute(server == Server.POSTGRESQL ? "analyze coupon" : "optimize table coupon");
            case KILLED_CONNECTION -> server.kill(shop.jdbc, shop.outside);
            case FAILING_CALLBACK ->
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) {
                        throw new IllegalStateException("vetoed");
                    }
                });
            case FAILING_FLUSH -> shop.addAccount(Shop.newId(), -1, () -> {});
            case DEFERRED_CONSTRAINT -> shop.jdbc.update("insert into coupon values (1, 7), (2, 7)");
            default -> {}
        }
    }

    private static void catchDuplicateKey(Shop shop) {
        long existing = shop.createAccount();
        assertThatExceptionOfType(DuplicateKeyException.class)
                .isThrownBy(() -> shop.jdbc.update("insert into account (id) values (?)", existing));
    }

    private static void catchLockTimeout(Shop shop) {
        long id = shop.createAccount();
        inOtherTransaction(shop, other -> {
            other.queryForList(LOCK_ROW, id);
            assertThatExceptionOfType(DataAccessException.class)
                    .isThrownBy(() -> shop.jdbc.queryForList(LOCK_ROW + " nowait", id));
        });
    }

    /** PostgreSQL ends the transaction that notices the deadlock, and the others the one that has written less. */
    private static void catchDeadlock(Server server, Shop shop) {
        long ours = shop.createAccount();
        long theirs = shop.createAccount();
        shop.jdbc.queryForList(LOCK_ROW, ours);
        inOtherTransaction(shop, other -> {
            if (server == Server.POSTGRESQL) {
                shop.jdbc.execute("set local deadlock_timeout = '1ms'");
                other.execute("set local deadlock_timeout = '1h'");
            }
            other.update(IntStream.range(0, 100)
                    .mapToObj(name -> "(0, " + name + ")")
                    .collect(Collectors.joining(", ", "insert into tag values ", "")));
            other.queryForList(LOCK_ROW, theirs);
            CompletableFuture<?> waiting = CompletableFuture.runAsync(() -> other.queryForList(LOCK_ROW, ours));
            Shop.await(() -> server.hasWaitingStatement(shop.outside));
            assertThatExceptionOfType(PessimisticLockingFailureException.class)
                    .isThrownBy(() -> shop.jdbc.queryForList(LOCK_ROW, theirs));
            waiting.join();
        });
    }

    private static void inOtherTransaction(Shop shop, Consumer<JdbcTemplate> work) {
        try (Connection connection =
                Objects.requireNonNull(shop.outside.getDataSource()).getConnection()) {
            connection.setAutoCommit(false);
            work.accept(new JdbcTemplate(new SingleConnectionDataSource(connection, true)));
            connection.rollback();
        } catch (SQLException failure) {
            throw new AssertionError(failure);
        }
    }
}
