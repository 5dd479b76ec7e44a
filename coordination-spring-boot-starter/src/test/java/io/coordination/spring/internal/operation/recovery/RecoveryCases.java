package io.coordination.spring.internal.operation.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.spring.internal.operation.recovery.Script.Gate;
import io.coordination.spring.internal.operation.recovery.Script.RollbackCall;
import io.coordination.spring.internal.operation.recovery.Shop.Order;
import io.coordination.spring.internal.operation.recovery.Shop.Receipt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Cases in which recovery depends on the threads of an instance, or on its shutdown. */
abstract class RecoveryCases extends Scenario {

    @Test
    void recoveryConcurrencyIsLimited() {
        int orphanCount = 4 * ShopInstance.RECOVERY_CONCURRENCY;
        script.holdAll("owner charges");
        Stream.generate(Scenario::newOrder)
                .limit(orphanCount)
                .forEach(orphan -> runAsync(() -> owner.shop.pay(orphan)));
        Cluster.await(() -> script.count("owner charges") == orphanCount);
        Gate refundGate = script.holdAll("survivor refunds");
        owner.pause();
        cluster.pollUntil(() -> script.rollbacks.size() >= ShopInstance.RECOVERY_CONCURRENCY);

        survivor.shop.charge(order);
        assertThat(survivor.operations.operations().stream()
                        .filter(running -> running.name().equals("recovery")))
                .hasSize(ShopInstance.RECOVERY_CONCURRENCY);
        refundGate.open();

        awaitRecovery();
        assertThat(script.rollbacks)
                .hasSize(orphanCount)
                .extracting(RollbackCall::order)
                .doesNotHaveDuplicates();
    }

    @Test
    void rollbackCanCallDurableOperationWithSingleSlot() {
        ShopInstance third = cluster.thirdInstance();
        survivor.stopScans();
        third.startScans();
        Order nestedOrder = newOrder();
        script.runOnce("third refunds", () -> third.shop.pay(nestedOrder));

        pauseAt("owner charges", () -> owner.shop.charge(order));

        assertThat(awaitRecovery()).hasSize(1);
        assertThat(rollbacks(nestedOrder)).isEmpty();
        assertThat(survivor.shop.pay(nestedOrder).node()).isEqualTo("third");
    }

    @Test
    void closingInstanceKeepsLeaseUntilItsWorkEnds() {
        try (ShopInstance leaving = cluster.start("leaving", beans -> {})) {
            Order failing = newOrder();
            script.runOnce("leaving charges", Script::fail);
            BlockedCall<Receipt> rollback = blockAt("leaving refunds", () -> leaving.shop.charge(failing));
            BlockedCall<Receipt> body = blockAt("leaving charges", () -> leaving.shop.charge(order));
            CompletableFuture<Object> closed = runAsync(Executors.callable(leaving::close));

            leaving.awaitRenewals(2);
            assertThat(body.finish().node()).isEqualTo("leaving");
            leaving.awaitRenewals(1);
            assertThatThrownBy(rollback::finish).hasMessage("Failed on purpose");
            awaitResult(closed);

            assertThat(awaitFinalRollbacks()).isEmpty();
            assertThat(rollbacks(failing)).extracting(RollbackCall::node).containsExactly("leaving");
        }
    }
}
