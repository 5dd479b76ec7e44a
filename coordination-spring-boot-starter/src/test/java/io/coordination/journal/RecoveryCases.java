package io.coordination.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.journal.Script.Gate;
import io.coordination.journal.Script.RollbackCall;
import io.coordination.journal.Shop.Order;
import io.coordination.journal.Shop.Receipt;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Cases in which the instances that take over an operation fail. */
abstract class RecoveryCases extends Scenario {

    @Test
    void onlyOneOfTwoSurvivorsRollsBackAnOperation() {
        ShopInstance third = cluster.thirdInstance();
        third.startScans();
        List<Gate> claimGates = List.of(script.hold("survivor before replace"), script.hold("third before replace"));
        List<Gate> refundGates = List.of(script.hold("survivor refunds"), script.hold("third refunds"));
        pauseAt("owner charges", () -> owner.shop.charge(order));
        cluster.pollUntil(() -> claimGates.stream().allMatch(Gate::isReached));

        claimGates.forEach(Gate::open);
        Cluster.await(() -> script.count("survivor after replace") + script.count("third after replace") == 2);
        refundGates.forEach(Gate::open);

        awaitRecovery();
        Cluster.await(() -> third.operations.operations().isEmpty()
                && survivor.operations.operations().isEmpty());
        assertThat(rollbacks(order)).hasSize(1);
    }

    @Test
    void rollbackIsRepeatedIfInstanceStopsBeforeRecordingIt() {
        ShopInstance third = cluster.thirdInstance();
        survivor.stopScans();
        third.startScans();
        Gate writeGate = script.hold("third before write");
        script.runOnce("owner runs steps", () -> owner.shop.reserve(order));
        pauseAt("owner reserves", Executors.callable(() -> owner.shop.saga(order)));
        cluster.pollUntil(writeGate::isReached);

        third.pause();
        survivor.startScans();
        awaitRecovery();
        third.resume();
        writeGate.open();

        Cluster.await(() -> third.operations.operations().isEmpty());
        assertThat(rollbacks(order))
                .extracting(
                        RollbackCall::node,
                        RollbackCall::step,
                        rollback -> rollback.context().attempt())
                .containsExactly(
                        tuple("third", "reserve", 1), tuple("survivor", "reserve", 2), tuple("survivor", "saga", 2));
    }

    @Test
    void ownersGetTimeToRenewLeasesAfterOutage() {
        ShopInstance third = cluster.thirdInstance();
        survivor.stopScans();
        third.pause();
        BlockedCall<Receipt> call = pauseAt("owner charges", () -> owner.shop.charge(order));

        third.resume();
        third.startScans();
        cluster.pollUntil(() -> script.count("third after due") >= 10);
        owner.resume();

        assertThat(call.finish().node()).isEqualTo("owner");
        assertThat(awaitFinalRollbacks()).isEmpty();
    }

    @Test
    void recoveryContinuesAfterEachJournalCallFails() {
        Stream.of("before due", "before steps", "before end", "after end", "before replace", "after replace")
                .forEach(point -> script.runOnce("survivor " + point, Script::fail));

        pauseAt("owner charges", () -> owner.shop.charge(order));

        assertThat(awaitRecovery()).hasSize(1);
    }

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
