package io.coordination.journal;

import io.coordination.journal.WalkStep.Kind;
import io.coordination.journal.WalkStep.RollbackDefect;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationContext;
import io.coordination.operation.RollbackContext;
import io.coordination.operation.WhenDuplicate;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The simulated application of an instance, with random callers, bodies and rollbacks. A step's name is used as both
 * its argument and its result.
 */
final class SimulatedApplication {

    private static final Resource LOCK = Resource.of("stock", "");

    /**
     * The lock's lease is shorter than the journal's lease, so the next holder may take over an operation from an
     * instance that is still considered alive.
     */
    private static final LockOptions LOCK_OPTIONS =
            LockOptions.defaults().withLease(Duration.ofSeconds(4)).withWaitAtMost(Duration.ZERO);

    private final JournalWalk walk;
    private final SimulatedInstance instance;
    private final Invariants invariants;
    private final Random random;
    private final DurableOperation<String, String> charge;
    private final DurableOperation<String, String> operationWithoutRollback;

    SimulatedApplication(JournalWalk walk, SimulatedInstance instance) {
        this.walk = walk;
        this.instance = instance;
        this.invariants = walk.invariants;
        this.random = walk.random;
        charge = instance.durableOperations
                .define("charge", String.class, String.class)
                .rollback(this::undo)
                .lockNames(LOCK.name())
                .register();
        operationWithoutRollback = instance.durableOperations
                .define("note", String.class, String.class)
                .register();
    }

    /** Calls an outermost operation, sometimes in a transaction of the caller. */
    void call() {
        WalkStep root = newStep(null);
        try {
            if (random.nextInt(4) > 0) {
                String result = execute(root);
                instance.ensureAlive();
                invariants.onResultReturned(root, result);
            } else {
                callInTransaction(root);
            }
        } catch (Exception failure) {
            walk.log(instance, root, "throws", failure.getClass().getSimpleName());
            if (failure instanceof DurableOperationException rejection) {
                walk.count(rejection.reason().name());
            }
        }
    }

    private void callInTransaction(WalkStep root) throws Exception {
        boolean canWrite = random.nextInt(4) > 0;
        Callable<Boolean> work = () -> {
            tryToExecute(root);
            failRandomly();
            return true;
        };
        boolean unused = new SimulatedTransaction(walk, instance, canWrite).run(work, () -> {
            if (canWrite && root.hasReturned) {
                invariants.onCommit(root);
            }
        });
    }

    private WalkStep newStep(@Nullable WalkStep outer) {
        int roll = random.nextInt(10);
        Kind kind = roll == 0 ? Kind.WITHOUT_ROLLBACK : roll == 1 && outer == null ? Kind.PLAIN : Kind.DURABLE;
        String id = kind != Kind.PLAIN && random.nextInt(3) == 0
                ? (outer == null ? "order-" : "item-") + kind + "-" + random.nextInt(3)
                : null;
        RollbackDefect defect = random.nextInt(40) == 0
                ? RollbackDefect.FAILS
                : random.nextInt(150) == 0 ? RollbackDefect.KILLS : RollbackDefect.NONE;
        WalkStep step = invariants.add(name -> new WalkStep(name, instance, outer, kind, id, defect));
        step.usesAttemptId = kind != Kind.DURABLE || random.nextBoolean();
        step.isLocked = outer == null ? !walk.hasOnlyKillsAndOutages && random.nextInt(4) == 0 : outer.isLocked;
        return step;
    }

    private String execute(WalkStep step) throws InterruptedException {
        Operation<String> operation = switch (step.kind) {
            case DURABLE -> charge.of(step.name, context -> runBody(step, context));
            case WITHOUT_ROLLBACK -> operationWithoutRollback.of(step.name, context -> runBody(step, context));
            case PLAIN -> Operation.of("plain", context -> runBody(step, context));
        };
        if (step.isLocked && step.outer == null) {
            operation = operation.withLock(LOCK, LOCK_OPTIONS);
        }
        // Joining a call on the same executor would block outside of virtual time
        boolean shouldJoin = step.operationId != null
                && random.nextBoolean()
                && instance.executor.find(step.operationId).isEmpty();
        Duration timeout = Duration.ofSeconds(random.nextInt(5) == 0 ? 1 : shouldJoin ? 10 : 1_000);
        int retries = random.nextInt(6) == 0 ? 1 : 0;
        operation = operation.withOptions(options -> options.withTimeout(timeout)
                .withRetries(retries, Duration.ofMillis(100))
                .withRollbackAttempts(2)
                .withWhenDuplicate(shouldJoin ? WhenDuplicate.JOIN : WhenDuplicate.REJECT));
        String result =
                instance.executor.execute(step.operationId == null ? operation : operation.withId(step.operationId));
        step.hasReturned = true;
        return result;
    }

    /** Executes a step and, like application code, catches about half of the failures. */
    private void tryToExecute(WalkStep step) throws InterruptedException {
        try {
            Object unused = execute(step);
        } catch (RuntimeException failure) {
            if (random.nextBoolean()) {
                throw failure;
            }
            walk.count("caught failures");
        }
    }

    private String runBody(WalkStep step, OperationContext context) throws Exception {
        instance.ensureAlive();
        if (step.isLocked && step.outer == null && context.attempt() == 1) {
            context.lease().orElseThrow().ensureHeld();
            invariants.onLockAcquired(step);
        }
        if (step.kind != Kind.PLAIN) {
            invariants.onBegin(step, step.usesAttemptId ? context.attemptId() : step.writtenId);
        }
        Callable<String> work = () -> {
            performWork(step);
            instance.durableOperations.succeedWithTransaction(step.name);
            return step.name;
        };
        if (instance.transaction.get() == null && random.nextInt(3) == 0) {
            return new SimulatedTransaction(walk, instance, true).run(work, () -> invariants.onCommit(step));
        }
        performWork(step);
        return step.name;
    }

    private void performWork(WalkStep step) throws InterruptedException {
        applyRemoteEffect(step);
        int maxNested = step.outer == null ? 3 : step.outer.outer == null && random.nextInt(4) == 0 ? 2 : 0;
        for (int remaining = random.nextInt(maxNested + 1); remaining > 0; remaining--) {
            tryToExecute(newStep(step));
        }
        if (random.nextBoolean()) {
            applyRemoteEffect(step);
        }
        failRandomly();
    }

    /** Simulates a call to a remote system. */
    private void applyRemoteEffect(WalkStep step) {
        instance.yieldToScheduler();
        walk.log(instance, step, "takes effect");
        step.effectCount++;
        instance.yieldToScheduler();
    }

    private void failRandomly() {
        if (random.nextInt(7) == 0) {
            throw new IllegalStateException("declined");
        }
    }

    private void undo(String argument, RollbackContext context) {
        instance.ensureAlive();
        WalkStep step = invariants.find(argument);
        boolean isRecovery = argument.startsWith(MarkingValueCodec.READ_MARKER);
        walk.log(instance, "undoes", argument);
        walk.count(isRecovery ? "recovered steps" : "own rollbacks");
        invariants.onRollback(step, instance, context, isRecovery);
        int effects = step.effectCount;
        try {
            if (step.rollbackDefect == RollbackDefect.KILLS && walk.hasFaultyRollbacks) {
                walk.kill(instance);
            }
            instance.yieldToScheduler();
            if (step.rollbackDefect == RollbackDefect.FAILS && walk.hasFaultyRollbacks || walk.shouldInjectFault(8)) {
                walk.count("failed rollbacks");
                throw new IllegalStateException("no refund");
            }
            step.undoneEffects = Math.max(step.undoneEffects, effects);
            instance.yieldToScheduler();
        } finally {
            if (step.undoneBy == instance) {
                step.undoneBy = null;
            }
        }
    }
}
