package io.coordination.lock.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.lock.Deadlock;
import io.coordination.lock.Holder;
import io.coordination.lock.Resource;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The pool is full in each test, and a caller waits for the rollback's lock inside its transaction. */
@Timeout(60)
class PoolGuardTests {

    private final CompletableFuture<Boolean> answer = new CompletableFuture<>();
    private final List<String> refusals = new CopyOnWriteArrayList<>();

    private final class WaitInTransaction extends Wait {

        WaitInTransaction() {
            super(
                    List.of(),
                    number -> new Deadlock.Wait(
                            new Holder(new ProcessId("a", 1), "main"), number, 0, List.of(Resource.named("seat"))));
        }

        @Override
        public void refuse(String explanation) {
            refusals.add(explanation);
        }

        @Override
        protected boolean blocksThread() {
            return true;
        }

        @Override
        public Collection<LeaseOwner> findBlockers(Resource wanted) {
            return List.of();
        }

        @Override
        public void abort(Deadlock deadlock) {
            throw new AssertionError(deadlock);
        }
    }

    @Test
    void rollbackThatWaitsForAConnectionGetsTheCallerRefused() throws InterruptedException {
        checkWhileRollbackRuns(this::getConnection);

        assertThat(refusals).singleElement().asString().contains("sale-1", "exhausted pool");
    }

    @Test
    void rollbackThatWaitsForAnotherServiceLetsTheCallerWait() throws InterruptedException {
        checkWhileRollbackRuns(answer::join);

        assertThat(refusals).isEmpty();
    }

    private void getConnection() {
        answer.join();
    }

    private void checkWhileRollbackRuns(Runnable rollback) throws InterruptedException {
        BlockingQueue<Runnable> checks = new LinkedBlockingQueue<>();
        try (Wait wait = new WaitInTransaction()) {
            wait.begin(() -> true);
            Thread thread = Thread.ofPlatform().start(() -> {
                try (var _ = new PoolGuard(
                        "sale-1",
                        (_, check) -> {
                            checks.add(check);
                            return () -> {};
                        },
                        () -> 0,
                        wait::equals)) {
                    rollback.run();
                }
            });
            while (answer.getNumberOfDependents() == 0 || thread.getState() != Thread.State.WAITING) {
                Thread.yield();
            }
            // The first check only notes the progress
            checks.take().run();
            checks.take().run();
            answer.complete(true);
            thread.join();
        }
    }
}
