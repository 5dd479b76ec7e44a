package io.coordination.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.journal.DurableOperationException.Reason;
import io.coordination.journal.Script.RollbackCall;
import io.coordination.journal.Shop.Order;
import io.coordination.journal.Shop.Receipt;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.SmartInitializingSingleton;

/** Cases in which rollbacks fail. The backoff is one hour, so a retry happens only when a test triggers it. */
abstract class StuckCases extends Scenario {

    /** Runs an operation whose body and rollbacks all fail. */
    private StuckOperation createStuckOperation() {
        script.runOnce("owner charges", Script::fail);
        script.runAlways("owner refunds", Script::fail);
        script.runAlways("survivor refunds", Script::fail);
        assertThatThrownBy(() -> owner.shop.charge(order)).hasMessage("Failed on purpose");
        return awaitStuck(stuck -> true);
    }

    private void repairRollback() {
        script.clear("owner refunds");
        script.clear("survivor refunds");
    }

    @OnEachDatabase
    void backoffDoublesUpToItsMaximum(Database database) {
        useDatabase(database);
        StuckOperation initial = createStuckOperation();
        assertThat(initial.operationId()).isEqualTo("charge:" + order.id());
        assertThat(initial.nodeId()).isEqualTo("owner");
        assertThat(initial.problem()).contains("Failed on purpose");

        for (int hours = 1; hours <= 3; hours++) {
            int tries = hours;
            StuckOperation stuck = awaitStuck(operation ->
                    operation.tries() == tries && !operation.nextTryIn().isZero());
            assertThat(stuck.nextTryIn()).isBetween(Duration.ofHours(hours).minusMinutes(10), Duration.ofHours(hours));
            assertFails(Reason.UNFINISHED, () -> survivor.shop.charge(order));
            assertThat(rollbacks(order)).hasSize(tries);
            if (tries == 3) {
                repairRollback();
            }
            cluster.expireBackoffs();
        }

        assertThat(awaitFinalRollbacks()).hasSize(4);
        assertThat(survivor.shop.charge(order).node()).isEqualTo("survivor");
    }

    @Test
    void operatorCanRetryStuckOperation() {
        StuckOperation stuck = createStuckOperation();
        cluster.pollUntil(() -> survivor.durableOperations.status().stuck() == 1);
        repairRollback();

        assertThat(survivor.durableOperations.retry(stuck.id())).isTrue();

        assertThat(awaitFinalRollbacks()).hasSize(2);
        assertThat(survivor.durableOperations.stuck(10)).isEmpty();
        assertThat(survivor.durableOperations.retry(stuck.id())).isFalse();
    }

    @Test
    void operatorCanResolveStuckOperationWithoutRollback() {
        StuckOperation stuck = createStuckOperation();

        assertThat(survivor.durableOperations.resolve(stuck.id())).isTrue();

        assertThat(awaitFinalRollbacks()).hasSize(1);
        assertThat(survivor.durableOperations.resolve(stuck.id())).isFalse();
        assertThat(survivor.shop.charge(order).node()).isEqualTo("survivor");
    }

    @Test
    void runningOperationCannotBeRetriedOrResolved() {
        BlockedCall<Receipt> call = blockAt("owner charges", () -> owner.shop.charge(order));
        String runningId =
                Intent.attemptIdOf(cluster.jdbc.queryForObject("select id from coordination_operation", String.class));

        for (String id : List.of(runningId, "", "'")) {
            assertThat(survivor.durableOperations.retry(id)).isFalse();
            assertThat(survivor.durableOperations.resolve(id)).isFalse();
        }

        assertThat(call.finish().node()).isEqualTo("owner");
    }

    @Test
    void rollbackHangingOnSurvivorIsReported() {
        script.hold("survivor refunds");

        pauseAt("owner charges", Executors.callable(() -> owner.shop.payWithQuickRefund(order)));

        assertThat(awaitStuck(stuck -> true).problem()).contains("did not finish within");
    }

    @Test
    void rollbackHangingOnOwnerIsReported() {
        script.runOnce("owner charges", Script::fail);

        blockAt("owner refunds", Executors.callable(() -> owner.shop.payWithQuickRefund(order)));

        assertThat(awaitStuck(stuck -> true).problem()).contains("did not finish within");
    }

    /** The journal cannot distinguish an attempt whose final write failed from a crash. */
    @Test
    void rollbackThatKeepsCrashingWaitsForOperator() {
        script.runAlways("survivor before write", Script::fail);
        pauseAt("owner charges", () -> owner.shop.charge(order));

        StuckOperation stuck = awaitStuck(operation -> operation.nextTryIn() == null);
        assertThat(rollbacks(order)).hasSize(stuck.tries()).hasSize(5);
        script.clear("survivor before write");
        survivor.durableOperations.retry(stuck.id());

        assertThat(awaitRecovery()).hasSize(6);
    }

    @Test
    void newInstanceRecoversOperationsOnceItsBeansAreReady() {
        createStuckOperation();
        survivor.stopScans();
        Order unfinishedOrder = newOrder();
        pauseAt("owner charges", () -> owner.shop.charge(unfinishedOrder));
        cluster.expireBackoffs();
        SmartInitializingSingleton lastInitializer = () -> script.reach("new is ready");

        try (ShopInstance started = cluster.start(
                "new", beans -> beans.registerBean(SmartInitializingSingleton.class, () -> lastInitializer))) {
            assertThat(awaitRecovery()).extracting(RollbackCall::node).containsExactly("owner", started.node);
        }

        assertThat(rollbacks(unfinishedOrder)).extracting(RollbackCall::node).containsExactly("new");
        assertThat(script.reached())
                .filteredOn(Set.of("new is ready", "new before due")::contains)
                .startsWith("new is ready");
    }
}
