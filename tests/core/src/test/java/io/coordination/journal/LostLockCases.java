package io.coordination.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.journal.Script.Gate;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.operation.WhenDuplicate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cases in which an operation loses its lock to a caller that then waits for its rollback. */
abstract class LostLockCases extends Scenario {

    private static final Resource PRODUCT = Resource.named("product");

    private String buy(String order) throws InterruptedException {
        return owner.executor.execute(owner.operation("charge", order, "charges")
                .withLock(PRODUCT, LockOptions.defaults().withWaitAtMost(Duration.ZERO))
                .withOptions(options -> options.withTimeout(Duration.ofHours(1)).withRollbackAttempts(10)));
    }

    @Test
    void nextHolderGoesOnAfterTheRollback() {
        BlockedCall first = blockAt("owner charges", () -> buy("first"));
        assertThat(owner.locks.revoke(PRODUCT)).isPresent();
        CompletableFuture<String> second = runAsync(owner, () -> buy("second"));
        advance(Duration.ofMillis(100));

        first.gate().open();
        advance(Duration.ofSeconds(3));

        assertThat(second).as("the next holder is served").isCompletedWithValue("owner");
        assertThat(script.rollbacks).extracting(Script.RollbackCall::order).containsExactly("first");
    }

    @Test
    void nextHolderThatTriesOnceDoesNotWaitLongForAnOperationThatHangs() {
        blockAt("owner charges", () -> buy("first"));
        assertThat(owner.locks.revoke(PRODUCT)).isPresent();

        CompletableFuture<String> second = runAsync(owner, () -> buy("second"));
        advance(Duration.ofSeconds(6));

        assertThat(second).isDone();
        assertFails(DurableOperationException.Reason.UNFINISHED, () -> awaitResult(second));
    }

    private CompletableFuture<String> join(ScriptedInstance instance, Resource lock) {
        return runAsync(
                instance,
                () -> instance.run(instance.operation("charge", ORDER, "charges")
                        .withId("charge:" + ORDER)
                        .withLock(lock, LockOptions.defaults().withWaitAtMost(Duration.ZERO))
                        .withOptions(options -> options.withWhenDuplicate(WhenDuplicate.JOIN))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void callThatWaitsForItsDuplicateHoldsNoLock(boolean duplicateFails) {
        Gate charge = script.hold("owner charges");
        CompletableFuture<String> first = join(owner, Resource.named("other"));
        advanceUntil(charge::isReached);
        List<Resource> heldInBody = new ArrayList<>();
        script.runOnce(
                "survivor charges",
                () -> heldInBody.add(survivor.locks.current().orElseThrow().resource()));

        CompletableFuture<String> second = join(survivor, PRODUCT);
        advance(Duration.ofSeconds(1));
        assertThat(second).isNotDone();
        assertThat(survivor.locks.locks()).isEmpty();

        if (duplicateFails) {
            owner.locks.revoke(Resource.named("other"));
        }
        charge.open();
        advanceUntil(first::isDone);
        assertThat(awaitResult(second)).isEqualTo(duplicateFails ? "survivor" : "owner");
        assertThat(heldInBody).isEqualTo(duplicateFails ? List.of(PRODUCT) : List.of());
    }

    @Test
    void operationDoesNotQueueBehindAHolderThatUndoesIt() {
        BlockedCall first = blockAt("owner charges", () -> buy("first"));
        assertThat(owner.locks.revoke(PRODUCT)).isPresent();
        advance(Duration.ofMillis(100));

        Gate holder = script.hold("survivor works");
        CompletableFuture<String> second = runAsync(
                survivor,
                () -> survivor.locks.call(PRODUCT, _ -> {
                    survivor.reach("works");
                    return "served";
                }));
        advanceUntil(holder::isReached);
        first.gate().open();
        advance(Duration.ofSeconds(3));
        var unfinished = owner.executor.operations();
        holder.open();

        assertThat(unfinished).as("the operation has ended").isEmpty();
        assertThat(awaitResult(second)).isEqualTo("served");
        assertThat(awaitFinalRollbacks()).extracting(Script.RollbackCall::node).startsWith("survivor");
    }

    @Tag("mutations")
    @Test
    void mutationIsDetected() {
        new Mutation(
                        "an operation competes for its lost lock with the holder that has undone it",
                        ".*the operation has ended.*",
                        Mutant.of(
                                DurableCall.class,
                                "attempt().isLeftToRecovery ? Duration.ZERO : LOST_LOCK_WAIT",
                                "null"))
                .assertDetectedBy(this::operationDoesNotQueueBehindAHolderThatUndoesIt);
    }
}
