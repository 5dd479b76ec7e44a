package io.coordination.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.journal.DurableOperationException.Reason;
import io.coordination.journal.Script.Gate;
import io.coordination.journal.Script.RollbackCall;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * The fields and helper methods shared by the cases of {@link DurableOperationScenarioTests}. The owner is the instance
 * that starts an operation, and the survivor is the instance that recovers it. The test's thread is one of the tasks of
 * the scheduler, so other tasks run only while it lets time pass.
 */
class Scenario {

    static final String ORDER = "order";

    final VirtualTimeScheduler scheduler = new VirtualTimeScheduler();
    final SimulatedTables tables = new SimulatedTables(
            scheduler::now, ScriptedInstance.SETTINGS.retention(), new SimulatedTables.Listener() {});
    final LocalLeaseStore lockStore = new LocalLeaseStore(() -> new Moment(scheduler.now(), scheduler.now() / 1_000));
    final Script script = new Script();

    ScriptedInstance owner;
    ScriptedInstance survivor;

    private final List<ScriptedInstance> instances = new ArrayList<>();

    @BeforeEach
    void startInstances() {
        owner = start("owner");
        survivor = start("survivor");
        // An instance takes over operations only after it has been connected for a while
        advance(ScriptedInstance.SETTINGS.lease());
    }

    @AfterEach
    void killInstances() {
        instances.forEach(ScriptedInstance::close);
        scheduler.run();
    }

    final ScriptedInstance start(String node) {
        ScriptedInstance instance = new ScriptedInstance(node, this);
        instances.add(instance);
        return instance;
    }

    final void advance(Duration duration) {
        scheduler.sleep(scheduler.globalGroup, duration.toNanos());
    }

    /** Lets time pass until the condition holds. Fails after two virtual minutes. */
    final void advanceUntil(BooleanSupplier condition) {
        long deadline = scheduler.now() + Duration.ofMinutes(2).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(scheduler.now()).as("the condition must hold in time").isLessThan(deadline);
            advance(Duration.ofMillis(100));
        }
    }

    /** Starts the call as a task of the instance. */
    final CompletableFuture<String> runAsync(ScriptedInstance instance, Callable<String> call) {
        CompletableFuture<String> result = new CompletableFuture<>();
        scheduler.start(instance.tasks, 0, () -> {
            try {
                result.complete(call.call());
            } catch (Exception | Error failure) {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }

    final String awaitResult(CompletableFuture<String> call) {
        advanceUntil(call::isDone);
        try {
            return call.join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException unchecked ? unchecked : failure;
        }
    }

    /** A call of the owner that is held at a point of the script. */
    record BlockedCall(Gate gate, CompletableFuture<String> result) {}

    final BlockedCall blockAt(String point, Callable<String> call) {
        Gate gate = script.hold(point);
        CompletableFuture<String> result = runAsync(owner, call);
        advanceUntil(gate::isReached);
        return new BlockedCall(gate, result);
    }

    /** Pauses the owner at a point in a call. */
    final BlockedCall pauseAt(String point, Callable<String> call) {
        BlockedCall blocked = blockAt(point, call);
        owner.pause();
        return blocked;
    }

    /** Unblocks the call, and returns its result or throws its exception. */
    final String finish(BlockedCall call) {
        call.gate().open();
        return awaitResult(call.result());
    }

    /** Waits until the journal has no open operation, and returns the rollbacks that have run. */
    final List<RollbackCall> awaitRecovery() {
        advanceUntil(() -> !tables.hasOpenAttempts());
        return List.copyOf(script.rollbacks);
    }

    /** Like {@link #awaitRecovery}, but first lets two leases pass, so that it also returns any late rollbacks. */
    final List<RollbackCall> awaitFinalRollbacks() {
        advance(ScriptedInstance.SETTINGS.lease().multipliedBy(2));
        return awaitRecovery();
    }

    final StuckOperation awaitStuck(Predicate<StuckOperation> condition) {
        advanceUntil(() -> survivor.durableOperations.stuck(10).stream().anyMatch(condition));
        List<StuckOperation> stuck = survivor.durableOperations.stuck(10);
        assertThat(stuck).hasSize(1);
        return stuck.get(0);
    }

    static void assertFails(Reason reason, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        DurableOperationException.class,
                        failure ->
                                assertThat(failure.reason()).as("%s", failure).isEqualTo(reason));
    }
}
