package io.coordination.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.journal.Script.Gate;
import io.coordination.journal.Script.RollbackCall;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Cases in which other instances take over an operation. */
abstract class RecoveryCases extends Scenario {

    @Test
    void crashBeforeBodyIsRolledBack() {
        pauseAt("owner after begin", () -> owner.charge(ORDER));

        assertThat(awaitRecovery())
                .extracting(RollbackCall::node, RollbackCall::order)
                .containsExactly(tuple("survivor", ORDER));
        assertThat(script.count("owner charges")).isZero();
    }

    @Test
    void onlyOneOfTwoSurvivorsRollsBackAnOperation() {
        start("third");
        List<Gate> claims = List.of(script.hold("survivor before replace"), script.hold("third before replace"));
        List<Gate> refunds = List.of(script.hold("survivor refunds"), script.hold("third refunds"));
        pauseAt("owner charges", () -> owner.charge(ORDER));
        advanceUntil(() -> claims.stream().allMatch(Gate::isReached));

        claims.forEach(Gate::open);
        advance(Duration.ofSeconds(2));
        refunds.forEach(Gate::open);

        assertThat(awaitFinalRollbacks()).hasSize(1);
    }

    @Test
    void rollbackIsRepeatedIfInstanceStopsBeforeRecordingIt() {
        ScriptedInstance third = start("third");
        survivor.stopScans();
        Gate write = script.hold("third before write");
        script.runOnce("owner runs steps", () -> owner.reserve(ORDER));
        blockAt("owner reserves", () -> owner.saga(ORDER));
        owner.close();
        advanceUntil(write::isReached);

        third.pause();
        survivor.startScans();
        awaitRecovery();
        third.awaitResume();
        write.open();

        assertThat(awaitFinalRollbacks())
                .extracting(
                        RollbackCall::node,
                        RollbackCall::step,
                        rollback -> rollback.context().attempt())
                .containsExactly(
                        tuple("third", "reserve", 1), tuple("survivor", "reserve", 2), tuple("survivor", "saga", 2));
    }

    @Test
    void ownersGetTimeToRenewLeasesAfterOutage() {
        BlockedCall call = blockAt("owner charges", () -> owner.charge(ORDER));
        survivor.pause();
        advance(ScriptedInstance.SETTINGS.lease().dividedBy(3));
        owner.pause();

        survivor.awaitResume();
        owner.awaitResume();

        assertThat(finish(call)).isEqualTo("owner");
        assertThat(awaitFinalRollbacks()).isEmpty();
    }

    @Test
    void recoveryContinuesAfterEachJournalCallFails() {
        Stream.of("before due", "before steps", "before end", "after end", "before replace", "after replace")
                .forEach(point -> script.runOnce("survivor " + point, Script::fail));

        pauseAt("owner charges", () -> owner.charge(ORDER));

        assertThat(awaitRecovery()).extracting(RollbackCall::node).containsExactly("survivor");
    }

    @Test
    void nextHolderLooksAgainIfTheOperationChangesBeforeItsClaim() throws InterruptedException {
        Resource enclosing = Resource.of("around", ORDER);
        survivor.stopScans();
        pauseAt("owner charges", () -> owner.locks.call(enclosing, _ -> owner.charge(ORDER)));
        advance(LockOptions.defaults().lease().plusSeconds(1));
        StoredStep root = tables.steps(
                        tables.attemptsHoldingLocks(List.of(enclosing)).getFirst())
                .getFirst();
        script.runOnce(
                "survivor before replace",
                () -> tables.replace(root.id(), root.progress(), root.progress().released("", Duration.ZERO)));

        survivor.locks.run(enclosing, _ -> survivor.reach("works"));

        assertThat(script.count("survivor before replace")).isEqualTo(2);
        assertThat(script.reached).containsSubsequence("survivor refunds", "survivor works");
    }

    /** No definition names the lock, so the survivor discovers it by polling. */
    @Test
    void enclosingLockAlsoTriggersRollback() throws InterruptedException {
        Resource enclosing = Resource.of("around", ORDER);
        survivor.stopScans();
        pauseAt(
                "owner charges",
                () -> owner.locks.call(enclosing, LockOptions.defaults(), lease -> owner.charge(ORDER)));
        advance(LockOptions.defaults().lease().plusSeconds(1));

        survivor.locks.run(enclosing, lease -> survivor.reach("works"));

        assertThat(script.reached).containsSubsequence("survivor refunds", "survivor works");
    }
}
