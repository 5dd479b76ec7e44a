package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LockedWorkListenerTests {

    private static final Resource FIRST = Resource.of("account", "1");
    private static final Resource SECOND = Resource.of("account", "2");
    private static final LockOptions OPTIONS = LockOptions.defaults();

    /** The number of locks held at each call of the listener. */
    private final List<Integer> heldLocksPerCall = new ArrayList<>();

    private RuntimeException failure;

    private final DistributedLockManager locks =
            new LockManagerBuilder().workListener(this::beforeWork).build();

    private void beforeWork(Lease lease) {
        heldLocksPerCall.add(locks.locks().size());
        if (failure != null) {
            throw failure;
        }
    }

    @AfterEach
    void close() {
        locks.close();
    }

    @Test
    void listenerRunsOncePerGrantAndNotOnReentry() throws InterruptedException {
        locks.run(FIRST, outer -> locks.run(FIRST, inner -> {}));
        locks.run(FIRST, OPTIONS.withPermits(3), lease -> {});

        assertThat(heldLocksPerCall).containsExactly(1, 1);
    }

    @Test
    void listenerRunsOnceAfterLastOfSeveralLocks() throws InterruptedException {
        locks.runAll(List.of(FIRST, SECOND), lease -> {});

        assertThat(heldLocksPerCall).containsExactly(2);
    }

    @Test
    void listenerRunsBeforeAsyncBody() {
        Function<Lease, CompletableFuture<Integer>> body =
                lease -> CompletableFuture.completedFuture(heldLocksPerCall.size());

        assertThat(locks.callAsync(FIRST, OPTIONS, body)).isCompletedWithValue(1);
        assertThat(locks.callAllAsync(LockSet.of(List.of(FIRST, SECOND), OPTIONS), body))
                .isCompletedWithValue(2);
    }

    @Test
    void listenerFailureReachesCallerAndReleasesLocks() {
        failure = new IllegalStateException("the database is down");

        assertThatThrownBy(() -> locks.acquireAll(List.of(FIRST, SECOND))).isSameAs(failure);

        assertThat(locks.locks()).isEmpty();
    }
}
