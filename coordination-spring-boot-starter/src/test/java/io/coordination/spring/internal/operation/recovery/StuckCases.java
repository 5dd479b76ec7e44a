package io.coordination.spring.internal.operation.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.journal.DurableOperationException.Reason;
import io.coordination.journal.StuckOperation;
import io.coordination.spring.internal.operation.recovery.Script.RollbackCall;
import io.coordination.spring.internal.operation.recovery.Shop.Order;
import java.time.Duration;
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

    @Test
    void backoffDoublesUpToItsMaximum() {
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
    void rollbackHangingOnSurvivorIsReported() {
        script.hold("survivor refunds");

        pauseAt("owner charges", Executors.callable(() -> owner.shop.payWithQuickRefund(order)));

        assertThat(awaitStuck(stuck -> true).problem()).contains("did not finish within");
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
            started.skipStartupDelay();
            assertThat(awaitRecovery()).extracting(RollbackCall::node).containsExactly("owner", started.node);
        }

        assertThat(rollbacks(unfinishedOrder)).extracting(RollbackCall::node).containsExactly("new");
        assertThat(script.reached())
                .filteredOn(Set.of("new is ready", "new before due")::contains)
                .startsWith("new is ready");
    }
}
