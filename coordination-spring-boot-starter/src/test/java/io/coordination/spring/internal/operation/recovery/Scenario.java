package io.coordination.spring.internal.operation.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.journal.DurableOperationException;
import io.coordination.journal.StuckOperation;
import io.coordination.spring.internal.operation.recovery.Shop.Order;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * The fields and helper methods shared by the cases of {@link DurableOperationsTests}. The owner is the instance that
 * starts an operation, and the survivor is the instance that recovers it.
 */
class Scenario {

    final Order order = newOrder();

    Cluster cluster;
    Script script;
    ShopInstance owner;
    ShopInstance survivor;

    private final List<CompletableFuture<?>> calls = new CopyOnWriteArrayList<>();

    @BeforeEach
    void usePostgres() {
        useDatabase(Database.POSTGRESQL);
    }

    final void useDatabase(Database database) {
        cluster = Cluster.forDatabase(database);
        script = cluster.script;
        owner = cluster.owner;
        survivor = cluster.survivor;
        script.clearHistory();
    }

    @AfterEach
    void resetCluster() {
        cluster.reset(calls);
    }

    static Order newOrder() {
        String id = UUID.randomUUID().toString();
        return new Order(id, List.of("seat-" + id));
    }

    /** Runs the call on a new thread. */
    final <T> CompletableFuture<T> runAsync(Callable<T> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        calls.add(result);
        Thread caller = new Thread(() -> {
            try {
                result.complete(call.call());
            } catch (Exception | Error failure) {
                result.completeExceptionally(failure);
            }
        });
        caller.setDaemon(true);
        caller.start();
        return result;
    }

    /** A call that is blocked at a point of the script. */
    record BlockedCall<T>(Script.Gate gate, CompletableFuture<T> result) {

        /** Unblocks the call, and returns its result or throws its exception. */
        T finish() {
            gate.open();
            return awaitResult(result);
        }
    }

    final <T> BlockedCall<T> blockAt(String point, Callable<T> call) {
        Script.Gate gate = script.hold(point);
        CompletableFuture<T> result = runAsync(call);
        Cluster.await(() -> gate.isReached() || result.isDone());
        if (!gate.isReached()) {
            throw new AssertionError("The call returned " + awaitResult(result) + " before \"" + point + "\".");
        }
        return new BlockedCall<>(gate, result);
    }

    /** Pauses the owner at a point in a call. It appears dead to the other instances until a test resumes it. */
    final <T> BlockedCall<T> pauseAt(String point, Callable<T> call) {
        BlockedCall<T> blocked = blockAt(point, call);
        owner.pause();
        return blocked;
    }

    static <T> T awaitResult(CompletableFuture<T> call) {
        Cluster.await(call::isDone);
        try {
            return call.join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException unchecked ? unchecked : failure;
        }
    }

    final List<Script.RollbackCall> rollbacks(Order target) {
        return script.rollbacks.stream()
                .filter(rollback -> rollback.order().id().equals(target.id()))
                .toList();
    }

    /** Waits until the journal has no open operation, and returns the rollbacks that have run for the order. */
    final List<Script.RollbackCall> awaitRecovery() {
        cluster.pollUntil(() -> cluster.countOpenRows() == 0);
        return rollbacks(order);
    }

    /** Like {@link #awaitRecovery}, but also waits for the calls to end. */
    final List<Script.RollbackCall> awaitFinalRollbacks() {
        cluster.awaitAllOperationsClosed();
        return rollbacks(order);
    }

    final StuckOperation awaitStuck(Predicate<StuckOperation> condition) {
        cluster.pollUntil(() -> survivor.durableOperations.stuck(10).stream().anyMatch(condition));
        List<StuckOperation> stuck = survivor.durableOperations.stuck(10);
        assertThat(stuck).hasSize(1);
        return stuck.get(0);
    }

    final int countTickets(Order target) {
        return cluster.count("ticket where order_id = ?", target.id());
    }

    static void assertFails(DurableOperationException.Reason reason, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        DurableOperationException.class,
                        failure ->
                                assertThat(failure.reason()).as("%s", failure).isEqualTo(reason));
    }
}
