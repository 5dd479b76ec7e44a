package io.coordination.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.journal.DurableOperationException.Reason;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cases with several calls that have the same operation id. */
abstract class IdempotencyCases extends Scenario {

    @ParameterizedTest
    @ValueSource(strings = {"owner before begin", "owner after begin"})
    void bodyDoesNotRunWithoutConfirmedIntent(String point) {
        script.runOnce(point, Script::fail);

        assertFails(Reason.JOURNAL_UNAVAILABLE, () -> owner.charge(ORDER));

        awaitRecovery();
        assertThat(script.count("owner charges")).isZero();
        assertThat(survivor.charge(ORDER)).isEqualTo("survivor");
    }

    @Test
    void concurrentCallJoinsRunningCall() {
        BlockedCall first = blockAt("owner charges", () -> owner.chargeOrJoin(ORDER));
        CompletableFuture<String> second = joinOnSurvivor();

        assertThat(finish(first)).isEqualTo("owner");

        assertThat(awaitResult(second)).isEqualTo("owner");
        assertThat(script.count("survivor charges")).isZero();
    }

    @Test
    void joinedCallRunsAfterCrashedCallIsRolledBack() {
        survivor.stopScans();
        blockAt("owner charges", () -> owner.chargeOrJoin(ORDER));
        CompletableFuture<String> second = joinOnSurvivor();

        owner.pause();

        assertThat(awaitResult(second)).isEqualTo("survivor");
        assertThat(script.reached).containsSubsequence("survivor refunds", "survivor charges");
    }

    private CompletableFuture<String> joinOnSurvivor() {
        CompletableFuture<String> call = runAsync(survivor, () -> survivor.chargeOrJoin(ORDER));
        advance(Duration.ofSeconds(2));
        assertThat(call).isNotDone();
        return call;
    }

    @Test
    void idIsReusableImmediatelyAfterFailure() {
        script.runOnce("owner charges", Script::fail);
        assertThatThrownBy(() -> owner.charge(ORDER)).hasMessage("Failed on purpose");

        assertThat(survivor.run(
                        survivor.operation("charge", "other seats", "charges").withId("charge:" + ORDER)))
                .isEqualTo("survivor");

        assertThat(awaitFinalRollbacks())
                .extracting(rollback -> rollback.context().attemptId())
                .containsExactly(owner.lastAttemptId)
                .doesNotContain(survivor.lastAttemptId);
    }

    @Test
    void resultIsRetainedUntilExpiry() {
        owner.charge(ORDER);
        advance(ScriptedInstance.SETTINGS.retention().minusSeconds(1));
        assertThat(survivor.charge(ORDER)).isEqualTo("owner");

        advance(ScriptedInstance.SETTINGS.lease());

        assertThat(tables.hasSteps() || tables.hasEnds()).isFalse();
        assertThat(survivor.charge(ORDER)).isEqualTo("survivor");
    }

    @Test
    void verdictWithLostResponseIsResent() {
        script.runOnce("owner after end", Script::fail);

        assertThat(owner.pay(ORDER)).isEqualTo("owner");

        assertThat(awaitFinalRollbacks()).isEmpty();
        assertThat(survivor.pay(ORDER)).isEqualTo("owner");
    }
}
