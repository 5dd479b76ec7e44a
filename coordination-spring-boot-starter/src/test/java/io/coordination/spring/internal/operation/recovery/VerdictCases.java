package io.coordination.spring.internal.operation.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.jdbc.StoreSource;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.journal.DurableOperationException;
import io.coordination.operation.BodyOutcome;
import io.coordination.operation.OperationTimeoutException;
import io.coordination.spring.internal.operation.recovery.Script.Gate;
import io.coordination.spring.internal.operation.recovery.Script.RollbackCall;
import io.coordination.spring.internal.operation.recovery.Shop.Order;
import io.coordination.spring.internal.operation.recovery.Shop.Receipt;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Cases with faults between the end of the body and the response to the caller, which is when the verdict (the
 * operation's outcome) is recorded.
 */
abstract class VerdictCases extends Scenario {

    @OnEachDatabase
    void crashAfterCommitIsNotRolledBack(Database database) {
        useDatabase(database);
        pauseAt("owner has committed", () -> owner.shop.charge(order));

        assertThat(survivor.shop.charge(order).node()).isEqualTo("owner");
        assertThat(awaitRecovery()).isEmpty();
        assertThat(survivor.shop.charge(order).node()).isEqualTo("owner");
        assertThat(countTickets(order)).isOne();
    }

    /** Excludes H2, whose driver has no network timeout. */
    @ParameterizedTest
    @StoreSource({"POSTGRESQL", "MARIADB", "MYSQL"})
    void commitWithLostResponseCountsAsSuccess(Database database) {
        useDatabase(database);
        // Only the commit follows this action; the check that the transaction is intact precedes it
        script.runOnce(
                "owner completes",
                () -> Objects.requireNonNull(ThreadTransaction.current()).beforeCommit(() -> {
                    limitWaitForCommit();
                    owner.wire.silence(false, true);
                }));
        Stream.of("owner before isEnding", "owner before step")
                .forEach(point -> script.runOnce(point, () -> {
                    Cluster.await(() -> countTickets(order) == 1);
                    owner.resume();
                }));

        assertThat(owner.shop.charge(order).node()).isEqualTo("owner");

        assertThat(script.count("owner has committed")).isZero();
        assertThat(awaitFinalRollbacks()).isEmpty();
        assertThat(countTickets(order)).isOne();
    }

    private void limitWaitForCommit() {
        try {
            DataSourceUtils.getConnection(owner.bean(DataSource.class)).setNetworkTimeout(Runnable::run, 100);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void commitLostWithItsConnectionIsRolledBack() {
        script.runOnce(
                "owner completes",
                () -> cluster.jdbc.queryForList(
                        "select pg_terminate_backend(?, 30000)",
                        owner.bean(JdbcTemplate.class).queryForObject("select pg_backend_pid()", Integer.class)));

        assertThatThrownBy(() -> owner.shop.charge(order)).isInstanceOf(RuntimeException.class);

        assertThat(awaitFinalRollbacks()).hasSize(1);
        assertThat(countTickets(order)).isZero();
    }

    @OnEachDatabase
    void rollbackOfCallersTransactionUndoesSuccess(Database database) {
        useDatabase(database);
        Receipt receipt = owner.newTransactionTemplate().execute(status -> {
            status.setRollbackOnly();
            return owner.shop.charge(order);
        });

        assertThat(awaitFinalRollbacks())
                .extracting(rollback -> rollback.context().result())
                .containsExactly(receipt);
        assertThat(survivor.shop.charge(order).node()).isEqualTo("survivor");
    }

    @OnEachDatabase
    void crashBeforeCallersCommitIsRolledBackWithResult(Database database) {
        useDatabase(database);
        pauseAt(
                "owner goes on",
                () -> owner.newTransactionTemplate().execute(status -> {
                    owner.shop.reserve(order);
                    script.reach("owner goes on");
                    return true;
                }));

        owner.kill();

        cluster.pollUntil(() -> {
            cluster.expireBackoffs();
            return cluster.countOpenRows() == 0;
        });
        assertThat(rollbacks(order)).singleElement().satisfies(rollback -> {
            assertThat(rollback.node()).isEqualTo("survivor");
            assertThat(rollback.context().body()).isEqualTo(BodyOutcome.SUCCEEDED);
            assertThat(rollback.context().result()).isEqualTo("reserved");
        });
    }

    @OnEachDatabase
    void rollbackToSavepointUndoesOnlyTheLaterOperation(Database database) {
        useDatabase(database);
        Order earlier = newOrder();
        owner.newTransactionTemplate().executeWithoutResult(status -> {
            owner.shop.charge(earlier);
            Object savepoint = status.createSavepoint();
            owner.shop.charge(order);
            status.rollbackToSavepoint(savepoint);
        });

        assertThat(awaitFinalRollbacks()).hasSize(1);
        assertThat(rollbacks(earlier)).isEmpty();
        assertThat(survivor.shop.charge(earlier).node()).isEqualTo("owner");
        assertThat(survivor.shop.charge(order).node()).isEqualTo("survivor");
    }

    @OnEachDatabase
    void successIsRecordedInTransactionWithOlderSnapshot(Database database) {
        useDatabase(database);
        Receipt receipt = chargeAfterSnapshot();

        assertThat(awaitFinalRollbacks()).isEmpty();
        assertThat(survivor.shop.charge(order)).isEqualTo(receipt);
    }

    @OnEachDatabase
    void takeoverIsDetectedInTransactionWithOlderSnapshot(Database database) {
        useDatabase(database);
        BlockedCall<Receipt> call = blockAt("owner charges", this::chargeAfterSnapshot);
        owner.pauseUnnoticed();
        awaitRecovery();
        owner.resume();

        // PostgreSQL rejects the insert with a serialization failure
        assertThatThrownBy(call::finish)
                .isInstanceOfAny(DurableOperationException.class, ConcurrencyFailureException.class);

        assertThat(countTickets(order)).isZero();
        assertThat(awaitFinalRollbacks()).hasSize(2);
    }

    private Receipt chargeAfterSnapshot() {
        TransactionTemplate transaction = owner.newTransactionTemplate();
        transaction.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        return transaction.execute(status -> {
            owner.bean(JdbcTemplate.class).queryForList("select id from coordination_operation_end");
            return owner.shop.charge(order);
        });
    }

    /** Transactions in which the verdict cannot be written, so that it must be written separately. */
    enum ForeignTransaction {
        READ_ONLY,
        OTHER_DATA_SOURCE
    }

    @ParameterizedTest
    @EnumSource
    void verdictIsWrittenAfterForeignTransactionCommits(ForeignTransaction kind) {
        Receipt receipt = newForeignTransaction(kind).execute(status -> owner.shop.pay(order));

        assertThat(awaitFinalRollbacks()).isEmpty();
        assertThat(survivor.shop.pay(order)).isEqualTo(receipt);
    }

    @ParameterizedTest
    @EnumSource
    void crashBetweenForeignCommitAndVerdictIsRolledBack(ForeignTransaction kind) {
        pauseAt("owner before end", () -> newForeignTransaction(kind).execute(status -> owner.shop.pay(order)));

        assertThat(awaitRecovery()).hasSize(1);
    }

    private TransactionTemplate newForeignTransaction(ForeignTransaction kind) {
        if (kind == ForeignTransaction.OTHER_DATA_SOURCE) {
            return new TransactionTemplate(new JdbcTransactionManager(cluster.jdbc.getDataSource()));
        }
        TransactionTemplate readOnly = owner.newTransactionTemplate();
        readOnly.setReadOnly(true);
        return readOnly;
    }

    @Test
    void newTransactionInBodyDoesNotCommitVerdict() {
        TransactionTemplate inner = owner.newTransactionTemplate();
        inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        script.runOnce("owner charges", () -> {
            inner.executeWithoutResult(
                    status -> owner.bean(JdbcTemplate.class).update("insert into ticket values (?)", order.id()));
            script.reach("owner continues");
        });

        pauseAt("owner continues", () -> owner.shop.charge(order));

        assertThat(awaitRecovery()).hasSize(1);
        assertThat(countTickets(order)).isOne();
    }

    @Test
    void timeoutRollsBackOperationOnlyBeforeVerdict() {
        Gate commit = script.hold("owner commits");
        script.runOnce("owner completes", () -> {
            if (!owner.operations.current().orElseThrow().isCancelled()) {
                script.reach("owner commits");
            }
        });
        CompletableFuture<Receipt> first = runAsync(() -> owner.shop.chargeWithShortTimeout(order));
        Cluster.await(() -> commit.isReached() || first.isDone());
        boolean wasInTime = commit.isReached();

        // Once a later call has timed out, the timeout of the first call has elapsed too
        Order late = newOrder();
        script.runOnce("owner charges", () -> {
            CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
            owner.operations.current().orElseThrow().onCancel(() -> cancelled.complete(true));
            cancelled.orTimeout(Script.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        });
        assertThatThrownBy(() -> owner.shop.chargeWithShortTimeout(late)).isInstanceOf(OperationTimeoutException.class);
        commit.open();

        Cluster.await(first::isDone);
        cluster.awaitAllOperationsClosed();
        // If the JVM paused, the first call may also have timed out before its verdict
        assertThat(first.isCompletedExceptionally()).isEqualTo(!wasInTime);
        assertThat(countTickets(order)).isEqualTo(wasInTime ? 1 : 0);
        assertThat(countTickets(late)).isZero();
        assertThat(script.rollbacks).hasSize(script.count("owner charges") - countTickets(order));
    }

    @Test
    void ownerFinishesItsOperationsAfterReconnecting() {
        survivor.stopScans();
        Order succeeding = newOrder();
        BlockedCall<Receipt> success = blockAt("owner charges", () -> owner.shop.pay(succeeding));
        BlockedCall<Receipt> failure = blockAt("owner charges", () -> owner.shop.charge(order));
        owner.disconnect();

        success.gate().open();
        assertThatThrownBy(failure::finish).isInstanceOf(RuntimeException.class);
        Cluster.await(() -> script.count("owner before end") > 1);
        owner.resume();

        assertThat(success.finish().node()).isEqualTo("owner");
        assertThat(awaitFinalRollbacks()).extracting(RollbackCall::node).containsExactly("owner");
        assertThat(rollbacks(succeeding)).isEmpty();
    }
}
