package io.coordination.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Cases in which rollbacks fail. */
abstract class StuckCases extends Scenario {

    /** Runs an operation whose body and first rollback fail. */
    private StuckOperation createStuckOperation() {
        script.runOnce("owner charges", Script::fail);
        script.runOnce("owner refunds", Script::fail);
        assertThatThrownBy(() -> owner.charge(ORDER)).hasMessage("Failed on purpose");
        return awaitStuck(stuck -> true);
    }

    private String payWithQuickRefund() {
        return owner.run(owner.operation("pay", ORDER, "charges")
                .withOptions(options -> options.withRollbackTimeout(Duration.ofSeconds(1))));
    }

    @Test
    void operatorCanRetryStuckOperation() {
        StuckOperation stuck = createStuckOperation();
        advanceUntil(() -> survivor.durableOperations.status().stuck() == 1);
        assertThat(script.rollbacks).hasSize(1);

        assertThat(survivor.durableOperations.retry(stuck.id())).isTrue();
        advance(Duration.ofMillis(1));

        assertThat(script.rollbacks).hasSize(2);
        assertThat(survivor.durableOperations.stuck(10)).isEmpty();
        assertThat(survivor.durableOperations.retry(stuck.id())).isFalse();
        assertThat(awaitFinalRollbacks()).hasSize(2);
    }

    @Test
    void operatorCanResolveStuckOperationWithoutRollback() {
        StuckOperation stuck = createStuckOperation();

        assertThat(survivor.durableOperations.resolve(stuck.id())).isTrue();

        assertThat(awaitFinalRollbacks()).hasSize(1);
        assertThat(survivor.durableOperations.resolve(stuck.id())).isFalse();
        assertThat(survivor.charge(ORDER)).isEqualTo("survivor");
    }

    @Test
    void runningOperationCannotBeRetriedOrResolved() {
        BlockedCall call = blockAt("owner charges", () -> owner.charge(ORDER));

        for (String id : List.of(Intent.attemptIdOf(owner.lastAttemptId), "", "'")) {
            assertThat(survivor.durableOperations.retry(id)).isFalse();
            assertThat(survivor.durableOperations.resolve(id)).isFalse();
        }

        assertThat(finish(call)).isEqualTo("owner");
    }

    @Test
    void rollbackHangingOnOwnerIsReported() {
        script.runOnce("owner charges", Script::fail);

        blockAt("owner refunds", this::payWithQuickRefund);

        assertThat(awaitStuck(stuck -> true).problem()).contains("did not finish within 1 s");
    }

    /** The journal cannot distinguish an attempt whose final write failed from a crash. */
    @Test
    void rollbackThatKeepsCrashingWaitsForOperator() {
        script.runAlways("survivor before write", Script::fail);
        pauseAt("owner charges", () -> owner.charge(ORDER));

        StuckOperation stuck = awaitStuck(operation -> operation.nextTryIn() == null);

        assertThat(script.rollbacks).hasSize(stuck.tries()).hasSize(5);
        script.clear("survivor before write");
        survivor.durableOperations.retry(stuck.id());
        assertThat(awaitRecovery()).hasSize(6);
    }
}
