package io.coordination.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cases in which an operation loses its lock to a caller that then waits for its rollback. */
abstract class LostLockCases extends Scenario {

    private static final Resource PRODUCT = Resource.named("product");

    private String buy(String order) throws InterruptedException {
        return owner.executor.execute(owner.operation("charge", order, "charges")
                .withLock(PRODUCT, LockOptions.defaults().withWaitAtMost(Duration.ZERO))
                .withOptions(options -> options.withTimeout(Duration.ofHours(1)).withRollbackAttempts(10)));
    }

    @Test
    void nextHolderUndoesTheOperationAndGoesOn() {
        BlockedCall first = blockAt("owner charges", () -> buy("first"));
        assertThat(owner.locks.revoke(PRODUCT)).isPresent();
        CompletableFuture<String> second = runAsync(owner, () -> buy("second"));
        advance(Duration.ofMillis(100));

        first.gate().open();
        advance(Duration.ofSeconds(3));

        assertThat(second).as("the next holder is served").isCompletedWithValue("owner");
        assertThat(script.rollbacks).extracting(Script.RollbackCall::order).containsExactly("first");
    }

    @Tag("mutations")
    @Test
    void mutationIsDetected() {
        new Mutation(
                        "an operation competes for its lost lock with the holder that waits for it",
                        ".*the next holder is served.*",
                        Mutant.of(
                                DurableCall.class,
                                "attempt().isLeftToRecovery ? Duration.ZERO : LOST_LOCK_WAIT",
                                "null"))
                .assertDetectedBy(this::nextHolderUndoesTheOperationAndGoesOn);
    }
}
