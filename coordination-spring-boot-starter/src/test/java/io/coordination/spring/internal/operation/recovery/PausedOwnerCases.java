package io.coordination.spring.internal.operation.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.journal.DurableOperationException.Reason;
import io.coordination.journal.Journal;
import io.coordination.journal.StuckOperation;
import io.coordination.spring.internal.operation.recovery.Script.Gate;
import io.coordination.spring.internal.operation.recovery.Script.RollbackCall;
import io.coordination.spring.internal.operation.recovery.Shop.Order;
import io.coordination.spring.internal.operation.recovery.Shop.Receipt;
import java.util.concurrent.CompletableFuture;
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

    @Test
    void uncommittedVerdictDoesNotDelayOtherRollbacks() {
        BlockedCall<Receipt> call = blockAt("owner completes", this::chargeInCallersTransaction);
        Order other = newOrder();
        pauseAt("owner charges", () -> owner.shop.pay(other));

        StuckOperation blocked = awaitStuck(stuck -> true);
        cluster.pollUntil(() -> cluster.count("coordination_operation where state = 'OPEN'") == 1);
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
    void successIsKeptIfOwnerCleansUpDuringTakeover() {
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
