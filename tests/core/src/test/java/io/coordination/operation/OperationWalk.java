package io.coordination.operation;

import io.coordination.lock.internal.LeaseOwner;
import io.coordination.operation.OwnCommit.Outcome;
import io.coordination.operation.WalkOperation.Action;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A random walk: a seeded, randomized history of operations in virtual time. The walk simulates callers, bodies,
 * rollbacks, transactions and the timer. The production {@link OperationLifecycle} makes all other decisions, and the
 * walk executes its effects. A single seed determines the whole run.
 */
final class OperationWalk implements LifecycleEffects {

    private record Event(long at, long number, Runnable action) {}

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final int STEPS = 120;

    final Random random;
    final SchedulingRules rules;
    final OperationScheduler scheduler;
    private final OperationLifecycle lifecycle;
    final List<WalkOperation> operations = new ArrayList<>();
    final Set<WalkOperation> startedOperations = new LinkedHashSet<>();
    final Map<String, WalkOperation> latestById = new HashMap<>();
    final Map<String, Integer> counts;

    private final WalkInvariants invariants;
    private final @Nullable StringBuilder trace;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::number));
    private final boolean shouldForceEnd;
    /** The effects of the current step. */
    private final Queue<Runnable> pendingEffects = new ArrayDeque<>();

    private boolean isInStep;
    private long eventSequence;
    private long idSequence;
    long now;
    private boolean isHealed;
    private List<WalkOperation> currentBatch = List.of();

    OperationWalk(long seed, Map<String, Integer> counts, boolean isTraced) {
        this.random = new Random(seed * 0x9E3779B97F4A7C15L + 1);
        this.counts = counts;
        this.trace = isTraced ? new StringBuilder() : null;
        int concurrency = 1 + random.nextInt(4);
        int capacity = 3 + random.nextInt(12);
        this.rules = new SchedulingRules(
                "walk",
                concurrency,
                capacity,
                random.nextInt(3),
                random.nextInt(3) == 0,
                random.nextInt(4) == 0 ? 0 : 30 * NANOS_PER_MILLI,
                20 + random.nextInt(200),
                2_000 * NANOS_PER_MILLI);
        this.scheduler = new OperationScheduler(rules);
        this.lifecycle = new OperationLifecycle(scheduler, Duration.ofDays(1), 0);
        this.shouldForceEnd = random.nextInt(4) == 0;
        this.invariants = new WalkInvariants(this);
    }

    void run() {
        for (int step = 0; step < STEPS; step++) {
            if (random.nextInt(5) < 2) {
                submit();
            } else if (random.nextInt(12) == 0) {
                cancelRandom();
            } else {
                advanceRandomly();
            }
            invariants.check();
        }
        heal();
    }

    /** Stops submitting and releases everything that hangs, after which all operations must finish. */
    private void heal() {
        isHealed = true;
        List.copyOf(startedOperations).forEach(this::exitIfHanging);
        for (int i = 0; i < 100_000 && !events.isEmpty(); i++) {
            advanceRandomly();
            invariants.check();
        }
        if (shouldForceEnd) {
            List.copyOf(startedOperations).forEach(this::forceEnd);
        }
        // Only queue timeouts, body timeouts and open transactions may remain.
        for (int i = 0; i < 2_000 && !isIdle(); i++) {
            advanceRandomly();
            advanceTo(now + 100 * NANOS_PER_MILLI);
            invariants.check();
        }
        invariants.checkEnd();
    }

    private boolean isIdle() {
        return startedOperations.isEmpty() && scheduler.registry.unstartedCount() == 0 && events.isEmpty();
    }

    private void forceEnd(WalkOperation operation) {
        if (operation.run != null && operation.settledCount == 0) {
            operation.isBodyRunning = false;
            operation.isRollingBack = false;
            operation.isCommitting = false;
            operation.epoch++;
            stopWaitingForKey(operation);
            step(moment -> {
                lifecycle.forceEnd(operation, moment, this);
                return operation;
            });
            onEnded(operation);
        }
    }

    /**
     * Runs a step as the executor does: the action first, then the granting of free slots, then the effects of both.
     */
    private <R> R step(Function<Moment, R> action) {
        Moment moment = new Moment(now, now / 1000);
        R result = action.apply(moment);
        lifecycle.endStep(moment, this);
        if (!isInStep) {
            isInStep = true;
            for (Runnable next = pendingEffects.poll(); next != null; next = pendingEffects.poll()) {
                next.run();
            }
            isInStep = false;
            invariants.checkNoSlotIsIdle();
        }
        return result;
    }

    // ---------------------------------------------------------------- submission

    private void submit() {
        int size = random.nextInt(6) == 0 ? 2 + random.nextInt(4) : 1;
        List<WalkOperation> batch = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            batch.add(createOperation(batch, 0, size > 1));
        }
        currentBatch = batch;
        boolean expectsCycle = invariants.hasCycle(batch);
        boolean expectsUnknown = batch.stream().anyMatch(operation -> invariants.dependsOnUnknown(operation, batch));
        int unstartedCountBefore = scheduler.registry.unstartedCount();
        Admission admission = step(moment -> {
            Admission decision = scheduler.admit(batch, null, now);
            if (decision instanceof Admission.Refused refused) {
                count("refused " + refused.reason());
                log("refused %s %s", batch, refused.reason());
                invariants.require(
                        scheduler.registry.unstartedCount() == unstartedCountBefore,
                        "a rejected submission changed the queue");
            } else {
                invariants.require(!expectsCycle, "a cycle was accepted");
                invariants.require(!expectsUnknown, "an unknown dependency was accepted");
                batch.forEach(operation -> count("submitted"));
                batch.forEach(this::register);
                batch.forEach(this::resolveDependencies);
                log("submitted %s", batch);
            }
            return decision;
        });
        if (admission instanceof Admission.Accepted) {
            invariants.checkCapacity(batch);
        }
    }

    private void register(WalkOperation operation) {
        operations.add(operation);
        latestById.put(operation.id, operation);
    }

    private void resolveDependencies(WalkOperation operation) {
        for (Dependency dependency : operation.operation.dependencies()) {
            operation.prerequisites.put(dependency, Objects.requireNonNull(latestById.get(dependency.id())));
        }
    }

    WalkOperation createOperation(List<WalkOperation> batch, int depth, boolean inBatch) {
        String id = random.nextInt(8) == 0 && !operations.isEmpty()
                ? operations.get(random.nextInt(operations.size())).id
                : "o" + (++idSequence);
        List<Dependency> dependencies = new ArrayList<>();
        for (int i = random.nextInt(5) == 0 ? 1 + random.nextInt(3) : 0; i > 0; i--) {
            String dependencyId = random.nextInt(30) == 0
                    ? "unknown"
                    : inBatch && random.nextInt(3) == 0
                            ? "o" + (idSequence + random.nextInt(3))
                            : operations.isEmpty()
                                    ? "unknown"
                                    : operations.get(operations.size()
                                                    - 1
                                                    - random.nextInt(Math.min(8, operations.size())))
                                            .id;
            dependencies.add(
                    random.nextInt(3) == 0 ? Dependency.onEndOf(dependencyId) : Dependency.onSuccessOf(dependencyId));
        }
        OperationOptions options = OperationOptions.defaults()
                .withPriority(List.of(Priority.values()).get(random.nextInt(4)))
                .withTimeout(random.nextInt(4) == 0 ? null : Duration.ofMillis(5 + random.nextInt(60)))
                .withQueueTimeout(random.nextInt(5) == 0 ? Duration.ofMillis(1 + random.nextInt(80)) : null)
                .withCancelGrace(Duration.ofMillis(random.nextInt(10)))
                .withRetries(random.nextInt(3) == 0 ? random.nextInt(3) : 0, Duration.ofMillis(random.nextInt(5)))
                .withRollbackTimeout(Duration.ofMillis(5 + random.nextInt(20)))
                .withRollbackAttempts(1 + random.nextInt(3))
                .withOnAbandoned(
                        random.nextInt(6) == 0
                                ? OnAbandoned.RELEASE_ALL
                                : random.nextInt(6) == 0 ? OnAbandoned.RELEASE_SLOT : OnAbandoned.HOLD)
                .withWhenDuplicate(random.nextInt(3) == 0 ? WhenDuplicate.REPLACE : WhenDuplicate.REJECT);
        WalkOperation operation = new WalkOperation(
                id,
                random.nextInt(3) == 0 ? "k" + random.nextInt(3) : null,
                List.copyOf(new LinkedHashSet<>(dependencies)),
                options,
                random.nextInt(3) > 0,
                random.nextInt(4) > 0,
                random.nextInt(3) == 0,
                now);
        List<List<Action>> attempts = new ArrayList<>();
        for (int i = 0; i <= options.retries(); i++) {
            attempts.add(randomActions(depth));
        }
        operation.attempts = attempts;
        return operation;
    }

    private List<Action> randomActions(int depth) {
        List<Action> randomActions = new ArrayList<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            int kind = random.nextInt(10);
            if (kind < 2 && depth < 3) {
                // Admitted only when the body reaches this action, by which time its dependencies are known.
                randomActions.add(new Action.Nest(createOperation(List.of(), depth + 1, false), random.nextInt(3) > 0));
            } else if (kind == 3 && random.nextInt(8) == 0) {
                randomActions.add(new Action.AwaitSelf());
            } else if (kind == 2 && !operations.isEmpty()) {
                randomActions.add(new Action.Await(
                        operations.get(operations.size() - 1 - random.nextInt(Math.min(6, operations.size())))));
            } else {
                randomActions.add(new Action.Work(random.nextInt(30) * NANOS_PER_MILLI));
            }
        }
        if (depth == 0 && random.nextInt(4) == 0) {
            randomActions.add(new Action.Commit(random.nextInt(30) * NANOS_PER_MILLI));
        }
        randomActions.add(random.nextInt(25) == 0 ? new Action.Hang() : new Action.End(random.nextInt(3) > 0));
        return randomActions;
    }

    private void cancelRandom() {
        if (operations.isEmpty()) {
            return;
        }
        WalkOperation operation =
                operations.get(operations.size() - 1 - random.nextInt(Math.min(10, operations.size())));
        log("cancel %s", operation.id);
        if (operation.settledCount == 0) {
            boolean isQueued = operation.isPending();
            boolean isCancelled =
                    step(moment -> lifecycle.cancel(operation, new IllegalStateException("cancelled"), moment, this));
            if (isCancelled) {
                count(isQueued ? "cancelled queued" : "cancelled running");
            }
        }
    }

    // ---------------------------------------------------------------- time

    private void advanceRandomly() {
        if (!events.isEmpty() && random.nextInt(6) > 0) {
            Event next = events.poll();
            advanceTo(next.at());
            next.action().run();
        } else {
            advanceTo(now + random.nextInt(10) * NANOS_PER_MILLI);
        }
    }

    private void advanceTo(long to) {
        now = Math.max(now, to);
        step(moment -> {
            lifecycle.expire(moment);
            return lifecycle.tick(moment, this);
        });
        for (WalkOperation operation : List.copyOf(startedOperations)) {
            Step earlyStep = operation.earlyStep;
            operation.earlyStep = null;
            if (earlyStep != null) {
                perform(operation, earlyStep);
            }
        }
    }

    // ---------------------------------------------------------------- effects

    @Override
    public void onStarted(OperationTask task, Moment moment) {
        WalkOperation operation = (WalkOperation) task;
        if (operation.hasSlot) {
            invariants.checkGrant(operation);
            count("tasks");
        }
        startedOperations.add(operation);
        pendingEffects.add(() -> begin(operation));
    }

    @Override
    public void notifyCaller(OperationTask task, Completion completion, @Nullable Object result) {
        notifyCaller((WalkOperation) task, completion.outcome());
    }

    private void notifyCaller(WalkOperation operation, OperationOutcome outcome) {
        operation.notificationCount++;
        operation.outcome = outcome;
        invariants.checkNotification(operation);
        log("reported %s %s", operation.id, outcome);
        count("reported " + outcome);
    }

    @Override
    public void stop(OperationTask task, Throwable reason) {
        WalkOperation operation = (WalkOperation) task;
        operation.isStopped = true;
        count("stopped");
        if (requireRun(operation).isBodyRunning()) {
            invalidateNested(operation);
        }
        boolean isBlocked = operation.currentNested != null || operation.lentTo != null;
        if (operation.isBodyRunning
                && !isBlocked
                && (operation.respondsToStop
                        || operation.awaitedOperation != null
                        || operation.stepAwaitingKey != null)) {
            operation.awaitedOperation = null;
            operation.endWait();
            schedule(NANOS_PER_MILLI, operation, () -> exitBody(operation, false));
        }
    }

    /** Invalidates nested successes that are waiting for their transaction when the enclosing operation is stopped. */
    private void invalidateNested(WalkOperation operation) {
        for (WalkOperation nested : startedOperations) {
            if (nested.outer == operation) {
                nested.isSuccessInvalidated |= requireRun(nested).awaitsTransaction() && nested.hasSucceeded();
            }
        }
    }

    @Override
    public void stopRollback(OperationTask task) {
        WalkOperation operation = (WalkOperation) task;
        count("stopped rollbacks");
        invalidateNested(operation);
        if (operation.respondsToStop) {
            schedule(NANOS_PER_MILLI, operation, () -> finishRollback(operation, false));
        }
    }

    @Override
    public void onAbandoned(OperationTask task, Moment moment) {
        WalkOperation operation = (WalkOperation) task;
        count("abandoned");
        operation.slotReleased |= task.hasSlot && task.options.onAbandoned() != OnAbandoned.HOLD;
        operation.keysReleased |= task.hasSlot && task.options.onAbandoned() == OnAbandoned.RELEASE_ALL;
    }

    @Override
    public void onAwaitingTransaction(OperationTask task) {
        WalkOperation operation = (WalkOperation) task;
        operation.isAwaitingTransactionEnd = true;
        operation.slotReleased = true;
        log("awaits its transaction %s", operation.id);
        count("left in a transaction");
        pendingEffects.add(() -> {
            if (!scheduleTransactionEnd(operation, () -> {}) && operation.outer != null) {
                onReturned(operation, (WalkOperation) operation.outer);
            }
        });
    }

    @Override
    public void onSettled(OperationTask task, OperationReport report) {
        WalkOperation operation = (WalkOperation) task;
        OperationOutcome outcome = report.outcome();
        if (operation.notificationCount == 0) {
            notifyCaller(operation, outcome);
        }
        startedOperations.remove(operation);
        operation.settledCount++;
        operation.epoch++;
        invariants.onSettled(operation, report);
        log("settled %s", operation.id);
        if (operation.run == null) {
            count("unstarted " + outcome);
            pendingEffects.add(() -> invariants.checkNeverStarted(operation, outcome, currentBatch));
        }
    }

    @Override
    public void onStalled(Duration since, Moment moment) {}

    @Override
    public void wakeAt(long nanos) {}

    // ---------------------------------------------------------------- execution

    private void begin(WalkOperation operation) {
        boolean runsWithLender = operation.lender != null && !operation.boundToThread;
        WalkOperation caller = (WalkOperation) (runsWithLender ? operation.lender : operation.outer);
        if (caller != null && caller.transaction != null) {
            operation.transaction = caller.transaction;
        } else if ((caller == null || caller.currentNested == operation) && random.nextInt(4) == 0) {
            operation.transaction = new ArrayList<>();
        }
        log(
                "begin %s key %s%s",
                operation.id, operation.key, operation.outer == null ? "" : " within " + operation.outer.id);
        perform(operation, Objects.requireNonNull(operation.firstStep));
    }

    private void perform(WalkOperation operation, Step step) {
        if (step instanceof Step.Attempt attempt) {
            invariants.checkAttempt(operation);
            if (attempt.number() == 1 && operation.transaction != null) {
                operation.transaction.add(operation);
                operation.joinedTransaction = operation.transaction;
                operation.transactionThread = Objects.requireNonNullElse(
                        operation.transaction.getFirst().transactionThread, operation.thread());
                requireRun(operation).isInTransaction = true;
            }
            operation.isBodyRunning = true;
            operation.attempt = attempt.number();
            operation.actionIndex = 0;
            count("attempts");
            runNextAction(operation);
        } else if (step instanceof Step.Pause pause) {
            schedule(
                    Math.max(0, pause.until() - now),
                    operation,
                    () -> perform(operation, step(moment -> lifecycle.onPauseElapsed(operation, moment, this))));
        } else if (step instanceof Step.Undo undo) {
            invariants.checkUndo(operation, undo);
            operation.isRollingBack = true;
            int roll = random.nextInt(10);
            boolean hasNoRollback = undo.target().operation.rollback() == null;
            if (roll > 0 || isHealed || hasNoRollback) {
                schedule(
                        random.nextInt(6) * NANOS_PER_MILLI,
                        operation,
                        () -> finishRollback(operation, roll > 3 || hasNoRollback));
            } else {
                count("hanging rollbacks");
            }
        } else if (step instanceof Step.AwaitNested) {
            operation.isAwaitingNested = true;
        } else if (step instanceof Step.Done) {
            step(moment -> {
                lifecycle.end(operation, moment, this);
                return operation;
            });
            onEnded(operation);
        }
    }

    /** Schedules the end of the transaction at a random time after its first operation has returned. */
    private boolean scheduleTransactionEnd(WalkOperation operation, Runnable continuation) {
        List<WalkOperation> transaction = operation.transaction;
        if (transaction == null || transaction.isEmpty() || transaction.get(0) != operation) {
            return false;
        }
        boolean commits = random.nextBoolean();
        count(commits ? "committed" : "rolled back");
        events.add(new Event(
                now + random.nextInt(20) * NANOS_PER_MILLI,
                eventSequence++,
                () -> endTransaction(transaction, commits, continuation)));
        return true;
    }

    /** Notifies the participants in reverse order of joining, most after the previous one has finished. */
    private void endTransaction(List<WalkOperation> transaction, boolean commits, Runnable continuation) {
        if (transaction.isEmpty()) {
            continuation.run();
            return;
        }
        WalkOperation operation = transaction.remove(transaction.size() - 1);
        log("transaction ends for %s, %s", operation.id, commits);
        operation.transaction = null;
        operation.transactionThread = null;
        if (operation.settledCount > 0) {
            endTransaction(transaction, commits, continuation);
            return;
        }
        // With a full pool, a step is undone on another thread
        boolean isOffloaded = !transaction.isEmpty() && random.nextInt(3) == 0;
        operation.afterEnd = isOffloaded ? null : () -> endTransaction(transaction, commits, continuation);
        operation.isSuccessInvalidated |=
                !commits && requireRun(operation).awaitsTransaction() && operation.hasSucceeded();
        perform(operation, step(moment -> lifecycle.onTransactionEnded(operation, commits, moment, this)));
        if (isOffloaded) {
            endTransaction(transaction, commits, continuation);
        }
    }

    private static OperationRun requireRun(WalkOperation operation) {
        return Objects.requireNonNull(operation.run);
    }

    private void finishRollback(WalkOperation operation, boolean succeeds) {
        if (!operation.isRollingBack) {
            return;
        }
        operation.isRollingBack = false;
        operation.epoch++;
        WalkOperation target = invariants.rollbackTarget(operation);
        Throwable thrown = succeeds ? null : new IllegalStateException("undo");
        Step step = step(moment -> lifecycle.onRollbackExited(operation, target, thrown, true, moment, this));
        count(succeeds ? "undone" : "failed rollbacks");
        if (!(step instanceof Step.Pause pause) || pause.endsEarly()) {
            invariants.onRolledBack(operation, target);
        }
        perform(operation, step);
    }

    // ---------------------------------------------------------------- bodies

    private void runNextAction(WalkOperation operation) {
        Action nextAction = operation.attempts.get(operation.attempt - 1).get(operation.actionIndex);
        if (nextAction instanceof Action.Work work) {
            schedule(work.nanos(), operation, () -> resume(operation));
        } else if (nextAction instanceof Action.Commit commit) {
            beginCommit(operation);
            schedule(commit.nanos(), operation, () -> resume(operation));
        } else if (nextAction instanceof Action.End end) {
            schedule(0, operation, () -> exitBody(operation, end.succeeds()));
        } else if (nextAction instanceof Action.Hang) {
            count("hanging bodies");
            if (isHealed) {
                schedule(0, operation, () -> exitBody(operation, true));
            }
        } else if (nextAction instanceof Action.Nest nest) {
            schedule(0, operation, () -> nest(operation, nest.operation(), nest.isAwaited()));
        } else if (nextAction instanceof Action.AwaitSelf) {
            schedule(0, operation, () -> await(operation, operation));
        } else if (nextAction instanceof Action.Await await) {
            schedule(0, operation, () -> await(operation, await.operation()));
        }
    }

    static Outcome decide(WalkOperation operation, @Nullable Throwable thrown) {
        return requireRun(operation)
                .commit
                .decide(
                        thrown == null ? BodyOutcome.SUCCEEDED : BodyOutcome.FAILED,
                        new OperationInterceptor.Result("result", thrown),
                        IllegalStateException::new);
    }

    /** The executor would first wait for nested operations. The walk skips the commit instead. */
    private void beginCommit(WalkOperation operation) {
        if (!operation.hasNested(other -> !other.awaitsTransaction)) {
            operation.isCommitting = requireRun(operation).beginCommit(new OperationInterceptor.Result("result", null));
            invariants.require(
                    !operation.isCommitting || operation.notificationCount == 0,
                    "%s commits after its caller was notified",
                    operation);
            count(operation.isCommitting ? "started commits" : "refused commits");
        }
    }

    private void resume(WalkOperation operation) {
        operation.endWait();
        if (operation.isStopped && operation.respondsToStop) {
            exitBody(operation, false);
            return;
        }
        operation.actionIndex++;
        runNextAction(operation);
    }

    private void exitIfHanging(WalkOperation operation) {
        if (operation.isBodyRunning
                && operation.attempts.get(operation.attempt - 1).get(operation.actionIndex) instanceof Action.Hang) {
            exitBody(operation, true);
        }
        if (operation.isRollingBack) {
            finishRollback(operation, true);
        }
    }

    private void exitBody(WalkOperation operation, boolean succeeds) {
        if (!operation.isBodyRunning) {
            return;
        }
        operation.epoch++;
        operation.isBodyRunning = false;
        operation.isCommitting = false;
        operation.awaitedOperation = null;
        operation.endWait();
        stopWaitingForKey(operation);
        log("exits %s %s", operation.id, succeeds);
        if (!succeeds) {
            invalidateNested(operation);
        }
        Throwable thrown = succeeds ? null : new IllegalStateException("body");
        perform(
                operation,
                step(moment ->
                        lifecycle.onBodyExited(operation, operation.attempt, decide(operation, thrown), moment, this)));
    }

    private void nest(WalkOperation outer, WalkOperation template, boolean isAwaited) {
        if (outer.isStopped) {
            exitBody(outer, false);
            return;
        }
        outer.endWait();
        boolean isNew = template.run == null && template.outer == null && template.settledCount == 0;
        WalkOperation nested = isNew ? template : createOperation(List.of(), 3, false);
        Admission admission = step(moment -> {
            Admission decision = lifecycle.startNested(nested, outer, outer.thread(), moment, this);
            if (nested.run != null) {
                resolveDependencies(nested);
                register(nested);
                count("nested");
                if (isAwaited) {
                    outer.currentNested = nested;
                }
            }
            stopWaitingForKey(outer);
            return decision;
        });
        if (admission instanceof Admission.Blocked blocked) {
            if (blocked.blocker() instanceof Blocker.OnKey onKey) {
                awaitKey(outer, onKey, nested, isAwaited);
            } else {
                block(outer, blocked.blocker(), () -> nest(outer, nested, isAwaited));
            }
        } else if (nested.run == null) {
            count(admission instanceof Admission.Refused ? "refused nested" : "skipped nested");
            exitBody(outer, false);
        } else if (!isAwaited) {
            count("nested concurrently with the body");
            resume(outer);
        }
    }

    private void awaitKey(WalkOperation outer, Blocker.OnKey wait, WalkOperation nested, boolean isAwaited) {
        if (isDeadlocked(beginWait(outer, wait))) {
            count("deadlocks");
            exitBody(outer, false);
            return;
        }
        scheduler.registry.queue.update(wait.key(), keyQueue -> keyQueue.waiters.add(nested));
        outer.stepAwaitingKey = nested;
        pollForKey(outer, wait.key(), nested, isAwaited);
    }

    private void stopWaitingForKey(WalkOperation outer) {
        WalkOperation step = outer.stepAwaitingKey;
        outer.stepAwaitingKey = null;
        if (step != null) {
            scheduler.registry.queue.update(step.key, keyQueue -> keyQueue.waiters.remove(step));
        }
    }

    private OperationWait beginWait(WalkOperation blocked, Blocker blocker) {
        blocked.endWait();
        List<LeaseOwner> owners = new ArrayList<>(List.of(blocked.thread()));
        blocked.leaseOwner.addWithOuter(owners);
        OperationWait wait = new OperationWait(
                () -> new Moment(now, 0),
                new ReentrantLock(),
                scheduler.registry.queue,
                owners,
                new OperationWait.Request(blocked.id, blocked, blocker, () -> false, Long.MAX_VALUE));
        wait.begin(null);
        blocked.currentWait = wait;
        return wait;
    }

    private static boolean isDeadlocked(OperationWait wait) {
        wait.breakDeadlocks();
        return wait.aborted.isDone();
    }

    /** Polls until the key has been granted to the outer operation. */
    private void pollForKey(WalkOperation outer, String key, WalkOperation nested, boolean isAwaited) {
        schedule(NANOS_PER_MILLI, outer, () -> {
            if (scheduler.registry.queue.mayEnter(nested, outer, outer.thread())) {
                nest(outer, nested, isAwaited);
            } else if (isDeadlocked(beginWait(outer, new Blocker.OnKey(key)))) {
                count("deadlocks");
                exitBody(outer, false);
            } else {
                pollForKey(outer, key, nested, isAwaited);
            }
        });
    }

    private void await(WalkOperation operation, WalkOperation target) {
        if (target.notificationCount > 0 || target.settledCount > 0) {
            resume(operation);
            return;
        }
        if (scheduler.registry.find(target.id) != target) {
            resume(operation);
            return;
        }
        operation.awaitedOperation = target;
        block(operation, new Blocker.OnOperation(target), () -> await(operation, target));
    }

    /** Lends the execution slot, waits, or fails with a deadlock. */
    private void block(WalkOperation operation, Blocker wait, Runnable retry) {
        OperationWait begun = beginWait(operation, wait);
        WalkOperation borrower = (WalkOperation) begun.findBorrower();
        if (borrower == null && isDeadlocked(begun)) {
            count("deadlocks");
            exitBody(operation, false);
            return;
        }
        if (borrower != null) {
            count("lent");
            borrower.isInLentSlot = true;
            operation.lentTo = borrower;
            step(moment -> {
                lifecycle.lendSlot(borrower, operation, moment, this);
                return borrower;
            });
        }
        schedule(NANOS_PER_MILLI, operation, retry);
    }

    /**
     * Schedules an action of an operation's body. The action is dropped if another event affects the operation first.
     */
    private void schedule(long delayNanos, WalkOperation operation, Runnable action) {
        int epoch = operation.epoch;
        events.add(new Event(now + delayNanos, eventSequence++, () -> {
            if (operation.epoch != epoch || operation.settledCount > 0) {
                return;
            }
            if (operation.lentTo != null && isStillBorrowing(operation.lentTo)) {
                // The operation's thread is still busy with the operation that borrowed its execution slot.
                schedule(NANOS_PER_MILLI, operation, action);
                return;
            }
            operation.lentTo = null;
            action.run();
        }));
    }

    /** Whether the given operation has not yet returned the execution slot that it borrowed. */
    private static boolean isStillBorrowing(WalkOperation borrower) {
        return borrower.settledCount == 0 && !(borrower.isAwaitingTransactionEnd && !borrower.boundToThread);
    }

    // ---------------------------------------------------------------- completion

    private void onEnded(WalkOperation operation) {
        WalkOperation outer = (WalkOperation) operation.outer;
        if (outer != null
                && requireRun(operation).hasSucceeded()
                && (requireRun(outer).isBodyRunning() || requireRun(outer).awaitsTransaction())) {
            outer.nestedToRollBack.addAll(operation.nestedToRollBack);
            outer.nestedToRollBack.add(operation);
        }
        Runnable returnToOuter = outer == null ? () -> {} : () -> onReturned(operation, outer);
        if (operation.isAwaitingTransactionEnd || !scheduleTransactionEnd(operation, returnToOuter)) {
            returnToOuter.run();
        }
        Runnable next = operation.afterEnd;
        if (next != null) {
            operation.afterEnd = null;
            next.run();
        }
    }

    /** Called when a nested call has returned to the outer operation. */
    private void onReturned(WalkOperation operation, WalkOperation outer) {
        if (outer.isAwaitingNested) {
            outer.isAwaitingNested = false;
            perform(outer, step(moment -> lifecycle.onNestedExited(outer, moment, this)));
        } else if (outer.currentNested == operation) {
            outer.currentNested = null;
            outer.endWait();
            boolean propagates = operation.outcome != OperationOutcome.SUCCEEDED && random.nextBoolean();
            schedule(0, outer, () -> {
                if (propagates || outer.isStopped) {
                    exitBody(outer, false);
                } else {
                    resume(outer);
                }
            });
        }
    }

    void count(String event) {
        counts.merge(event, 1, Integer::sum);
    }

    private void log(String format, @Nullable Object... arguments) {
        if (trace != null) {
            trace.append(now / NANOS_PER_MILLI)
                    .append(' ')
                    .append(String.format(format, arguments))
                    .append('\n');
        }
    }

    String trace() {
        return rules + "\n" + trace;
    }
}
