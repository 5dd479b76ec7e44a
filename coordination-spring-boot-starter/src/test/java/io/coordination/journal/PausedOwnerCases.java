package io.coordination.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.journal.DurableOperationException.Reason;
import io.coordination.journal.Script.Gate;
import io.coordination.journal.Script.RollbackCall;
import io.coordination.journal.Shop.Order;
import io.coordination.journal.Shop.Receipt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Cases in which the instance that owns an operation is presumed dead and then resumes. A verdict is the journal record
 * that marks an operation as succeeded or aborted.
 */
abstract class PausedOwnerCases extends Scenario {

    @OnEachDatabase
    void ownerCannotCommitAfterTakeover(Database database) {
        useDatabase(database);
        BlockedCall<Receipt> call = blockAt("owner charges", () -> owner.shop.charge(order));
        owner.pauseUnnoticed();
        String attemptId = awaitRecovery().get(0).context().attemptId();
        owner.resume();

        assertFails(Reason.ABORTED, call::finish);

        assertThat(countTickets(order)).isZero();
        assertThat(awaitFinalRollbacks())
                .extracting(rollback -> rollback.context().attemptId())
                .containsExactly(attemptId, attemptId);
    }

    @OnEachDatabase
    void ownerWithoutTransactionCannotSucceedAfterTakeover(Database database) {
        useDatabase(database);
        BlockedCall<Receipt> call = blockAt("owner charges", () -> owner.shop.pay(order));
        owner.pauseUnnoticed();
        awaitRecovery();
        owner.resume();

        assertFails(Reason.ABORTED, call::finish);

        assertThat(awaitFinalRollbacks()).hasSize(2);
    }

    @Test
    void callerCannotCommitByCatchingTheRefusal() {
        BlockedCall<Object> call = blockAt(
                "owner charges",
                () -> owner.newTransactionTemplate().execute(status -> {
                    owner.bean(JdbcTemplate.class).update("insert into ticket values (?)", order.id());
                    assertFails(Reason.ABORTED, () -> owner.shop.pay(order));
                    return "caught";
                }));
        owner.pauseUnnoticed();
        awaitRecovery();
        owner.resume();

        assertFails(Reason.ABORTED, call::finish);

        assertThat(countTickets(order)).isZero();
    }

    @OnEachDatabase
    void uncommittedVerdictDoesNotDelayOtherRollbacks(Database database) {
        useDatabase(database);
        BlockedCall<Receipt> call = blockAt("owner completes", this::chargeInCallersTransaction);
        Order other = newOrder();
        pauseAt("owner charges", () -> owner.shop.pay(other));

        StuckOperation blocked = awaitStuck(stuck -> true);
        cluster.pollUntil(() -> cluster.countOpenRows() == 1);
        assertThat(blocked.problem()).contains("still open");
        assertThat(rollbacks(other)).hasSize(1);
        owner.resume();

        assertThat(call.finish().node()).isEqualTo("owner");
        assertThat(awaitRecovery()).isEmpty();
        assertThat(countTickets(order)).isOne();
    }

    @Test
    void uncommittedVerdictIsRolledBackWhenConnectionCloses() {
        pauseAt("owner completes", this::chargeInCallersTransaction);
        StuckOperation blocked = awaitStuck(stuck -> true);
        assertThat(survivor.durableOperations.resolve(blocked.id())).isFalse();

        owner.kill();
        cluster.expireBackoffs();

        assertThat(awaitRecovery()).hasSize(1);
        assertThat(countTickets(order)).isZero();
    }

    /**
     * Uses the caller's transaction because, on PostgreSQL, the verdict of a method's own transaction is sent together
     * with the commit and so is never left uncommitted.
     */
    private Receipt chargeInCallersTransaction() {
        return owner.newTransactionTemplate().execute(status -> owner.shop.charge(order));
    }

    @Test
    void commitInFlightDuringTakeoverFails() {
        script.runOnce("owner completes", owner::pauseUnnoticed);
        CompletableFuture<Receipt> call = runAsync(() -> owner.shop.charge(order));
        cluster.pollUntil(() -> !rollbacks(order).isEmpty());

        owner.resume();

        assertFails(Reason.ABORTED, () -> awaitResult(call));
        assertThat(countTickets(order)).isZero();
    }

    @Test
    void lateRollbackDoesNotAffectNextAttempt() {
        BlockedCall<Receipt> first = pauseAt("owner charges", () -> owner.shop.charge(order));
        String undoneAttemptId = awaitRecovery().get(0).context().attemptId();
        Receipt second = survivor.shop.charge(order);
        owner.resume();

        assertFails(Reason.ABORTED, first::finish);

        assertThat(awaitFinalRollbacks())
                .extracting(rollback -> rollback.context().attemptId())
                .containsExactly(undoneAttemptId, undoneAttemptId);
        assertThat(second.attemptId()).isNotEqualTo(undoneAttemptId);
        assertThat(owner.shop.charge(order)).isEqualTo(second);
    }

    @Test
    void lateRollbackIsSkippedIfAttemptsAreIndistinguishable() {
        BlockedCall<Receipt> first = pauseAt("owner charges", () -> owner.shop.pay(order));
        awaitRecovery();
        Receipt second = survivor.shop.pay(order);
        owner.resume();

        assertFails(Reason.ABORTED, first::finish);

        assertThat(awaitFinalRollbacks()).hasSize(1);
        assertThat(owner.shop.pay(order)).isEqualTo(second);
    }

    @Test
    void ownerCannotBeginAnotherStepAfterTakeover() {
        BlockedCall<Object> saga = pauseBetweenTwoSteps();
        awaitRecovery();
        owner.resume();

        assertFails(Reason.ABORTED, saga::finish);

        assertThat(script.count("owner charges")).isZero();
        assertThat(awaitFinalRollbacks()).extracting(RollbackCall::step).doesNotContain("charge");
    }

    @OnEachDatabase
    void stepWrittenAfterTakeoverIsCleanedUp(Database database) {
        useDatabase(database);
        BlockedCall<Object> saga = pauseBetweenTwoSteps();
        awaitRecovery();
        Gate writtenGate = script.hold("owner after begin");
        owner.resume();
        saga.gate().open();
        writtenGate.awaitReached();

        survivor.bean(Journal.class).cleanUp();

        assertThat(cluster.countOpenRows()).isZero();
        assertThat(survivor.shop.charge(order).node()).isEqualTo("survivor");
    }

    @Test
    void stepBegunJustBeforeVerdictIsRolledBack() {
        Gate verdictGate = script.hold("survivor before end");
        BlockedCall<Object> saga = pauseBetweenTwoSteps();
        cluster.pollUntil(verdictGate::isReached);
        Gate stepGate = script.hold("owner charges");
        owner.resume();
        saga.gate().open();
        stepGate.awaitReached();

        verdictGate.open();

        assertThat(awaitRecovery()).extracting(RollbackCall::step).containsExactly("charge", "reserve", "saga");
    }

    private BlockedCall<Object> pauseBetweenTwoSteps() {
        script.runOnce("owner runs steps", () -> {
            owner.shop.reserve(order);
            script.reach("owner is between steps");
            owner.shop.charge(order);
        });
        return pauseAt("owner is between steps", Executors.callable(() -> owner.shop.saga(order)));
    }

    @OnEachDatabase
    void successIsKeptIfOwnerCleansUpDuringTakeover(Database database) {
        useDatabase(database);
        Gate verdictGate = script.hold("survivor before end");
        BlockedCall<Receipt> call = pauseAt("owner charges", () -> owner.shop.chargeWithoutId(order));
        cluster.pollUntil(verdictGate::isReached);
        owner.resume();
        call.finish();
        Cluster.await(() -> cluster.count("coordination_operation") == 0);

        verdictGate.open();

        assertThat(awaitFinalRollbacks()).isEmpty();
        assertThat(countTickets(order)).isOne();
    }

    @Test
    void successIsKeptIfCommittedJustBeforeTakeover() {
        Gate verdictGate = script.hold("survivor before end");
        BlockedCall<Receipt> call = pauseAt("owner charges", () -> owner.shop.charge(order));
        cluster.pollUntil(verdictGate::isReached);
        script.holdAll("owner before write");
        owner.resume();
        Receipt receipt = call.finish();

        verdictGate.open();

        assertThat(awaitRecovery()).isEmpty();
        assertThat(survivor.shop.charge(order)).isEqualTo(receipt);
    }

    @OnEachDatabase
    void ownerCannotSucceedAfterRetentionHasExpired(Database database) {
        useDatabase(database);
        BlockedCall<Receipt> withoutTransaction = blockAt("owner charges", () -> owner.shop.pay(order));
        BlockedCall<Receipt> inTransaction = pauseAt("owner charges", () -> owner.shop.charge(order));
        awaitRecovery();
        cluster.expireRetention();
        survivor.bean(Journal.class).cleanUp();
        assertThat(cluster.count("coordination_operation_end")).isZero();
        owner.resume();

        assertFails(Reason.ABORTED, inTransaction::finish);
        assertFails(Reason.ABORTED, withoutTransaction::finish);

        assertThat(countTickets(order)).isZero();
        assertThat(awaitFinalRollbacks())
                .extracting(RollbackCall::step)
                .containsExactlyInAnyOrder("pay", "charge", "pay", "charge");
    }
}
