package io.coordination.test.crash;

import io.coordination.journal.Change;
import io.coordination.journal.End;
import io.coordination.journal.Intent;
import io.coordination.journal.Journal;
import io.coordination.journal.Progress;
import io.coordination.journal.StoredStep;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A journal decorator that simulates a crash. It notifies the owner of the crashed attempt that the attempt has been
 * taken over, and drops the owner's writes. The owner then commits nothing, begins no step and runs no rollback, so the
 * rows stay as if the process had been killed. Thread-safe.
 */
final class CrashingJournal implements Journal {

    private final Journal journal;
    private final Supplier<AtomicOperationExecutor> executor;

    /** The crashes by attempt. They are never removed, because an owner may still write after its test has ended. */
    private final Map<String, Crash> crashes = new ConcurrentHashMap<>();

    /**
     * The step copies that were dropped, by id. An owner whose attempt was taken over copies its steps to have them
     * rolled back again, which a killed process would not do.
     */
    private final Map<String, Intent> droppedCopies = new ConcurrentHashMap<>();

    private volatile @Nullable Crash plannedCrash;

    CrashingJournal(Journal journal, Supplier<AtomicOperationExecutor> executor) {
        this.journal = journal;
        this.executor = executor;
    }

    void planCrash(@Nullable Crash crash) {
        plannedCrash = crash;
    }

    /** Deletes the rows of an attempt without running its rollbacks. */
    void discard(String attempt) {
        journal.write(journal.steps(attempt).stream()
                .map(step -> new Change(step.intent(), Change.Kind.DELETE))
                .toList());
    }

    private @Nullable Crash findCrash(String stepId) {
        return crashes.get(Intent.attemptIdOf(stepId));
    }

    private void trigger(Crash crash, String stepId) {
        crashes.put(Intent.attemptIdOf(stepId), crash);
        Transaction activeTransaction = journal.transaction();
        if (activeTransaction != null) {
            activeTransaction.beforeCommit(() -> {
                throw createCrashException(crash);
            });
        }
    }

    private static IllegalStateException createCrashException(Crash crash) {
        return new IllegalStateException("The test has crashed the operation " + crash + ".");
    }

    @Override
    public String begin(Intent intent, String owner) {
        if (findCrash(intent.attemptId()) != null) {
            droppedCopies.put(intent.id(), intent);
            return intent.id();
        }
        String holder = journal.begin(intent, owner);
        Crash crash = plannedCrash;
        if (crash != null && holder.equals(intent.id()) && crash.triggerIfBeforeBody(intent)) {
            trigger(crash, intent.id());
            // A nested step reads the root next, and detects the takeover there
            if (intent.isRoot()) {
                throw createCrashException(crash);
            }
        }
        return holder;
    }

    /**
     * Triggers a crash that is planned after the body of this step. Returns whether the step's attempt has crashed, in
     * which case its success must not be recorded.
     */
    private boolean checkCrashAfterBody(End success) {
        Crash crash = plannedCrash;
        if (crash != null && crash.triggerIfAfterBody(success.stepId())) {
            trigger(crash, success.stepId());
        }
        return findCrash(success.stepId()) != null;
    }

    @Override
    public @Nullable End end(End end) {
        if (end.isSuccess() ? checkCrashAfterBody(end) : droppedCopies.containsKey(end.stepId())) {
            return createAbortEnd(end.stepId());
        }
        Crash crash = findCrash(end.stepId());
        if (crash != null) {
            crash.isTakenOver = true;
        }
        return journal.end(end);
    }

    private static End createAbortEnd(String stepId) {
        return new End(stepId, false, "", Set.of());
    }

    @Override
    public @Nullable StoredStep step(String stepId) {
        Intent copy = droppedCopies.get(stepId);
        if (copy != null) {
            Progress openProgress = new Progress(Progress.State.OPEN, "", 0, 0, "", Duration.ZERO);
            return new StoredStep(copy, null, openProgress, true, "", Instant.EPOCH);
        }
        StoredStep step = journal.step(stepId);
        return step == null || findCrash(stepId) == null
                ? step
                : new StoredStep(
                        step.intent(),
                        createAbortEnd(stepId),
                        step.progress(),
                        step.isOwnerAlive(),
                        step.nodeId(),
                        step.startedAt());
    }

    @Override
    public void write(List<Change> changes) {
        List<Change> allowed = changes.stream()
                .filter(change -> {
                    Crash crash = findCrash(change.step().id());
                    return crash == null || crash.isTakenOver;
                })
                .toList();
        journal.write(allowed);
        allowed.stream()
                .filter(change -> change.step().isRoot() && change.kind() != Change.Kind.UNDONE)
                .forEach(rootChange -> reportRecoveryOutcome(rootChange.step().id(), ""));
    }

    @Override
    public boolean replace(String rootId, Progress expected, Progress next) {
        boolean isReplaced = journal.replace(rootId, expected, next);
        if (isReplaced
                && (next.state() == Progress.State.UNKNOWN || !next.dueIn().isZero())) {
            reportRecoveryOutcome(rootId, next.problem());
        }
        return isReplaced;
    }

    /**
     * Reports the outcome once the recovery has ended. A recovery runs as an operation, which holds its key and locks
     * until it ends.
     */
    private void reportRecoveryOutcome(String rootId, String problem) {
        Crash crash = findCrash(rootId);
        if (crash != null) {
            crash.isHidden = true;
            if (crash.recovery.isDone()) {
                crash.recovery = new CompletableFuture<>();
            }
            CompletableFuture<String> recovery = crash.recovery;
            AtomicOperationExecutor operationExecutor = executor.get();
            CompletableFuture<?> ended = operationExecutor
                    .current()
                    .flatMap(running -> operationExecutor.find(running.id()))
                    .<CompletableFuture<?>>map(running -> running.settled())
                    .orElse(CompletableFuture.completedFuture(true));
            Object unused = ended.thenRun(() -> recovery.complete(problem));
        }
    }

    @Override
    public Map<String, String> due(Progress.State state, String owner, String after, int maximum) {
        Map<String, String> roots = new LinkedHashMap<>(journal.due(state, owner, after, maximum));
        roots.keySet().removeIf(root -> {
            Crash crash = findCrash(root);
            return crash != null && crash.isHidden;
        });
        return roots;
    }

    @Override
    public @Nullable Transaction transaction() {
        Transaction transaction = journal.transaction();
        return transaction == null ? null : new CrashingTransaction(transaction);
    }

    private final class CrashingTransaction implements Transaction {

        private final Transaction transaction;

        CrashingTransaction(Transaction transaction) {
            this.transaction = transaction;
        }

        @Override
        public boolean end(End end) {
            return !checkCrashAfterBody(end) && transaction.end(end);
        }

        @Override
        public boolean endWithCommit(End end, Consumer<Commit> onCommitResult) {
            return !checkCrashAfterBody(end) && transaction.endWithCommit(end, onCommitResult);
        }

        @Override
        public boolean canWrite() {
            return transaction.canWrite();
        }

        @Override
        public void beforeCommit(Runnable check) {
            transaction.beforeCommit(check);
        }

        @Override
        public boolean isCompleting() {
            return transaction.isCompleting();
        }

        @Override
        public boolean isCommitted() {
            return transaction.isCommitted();
        }

        @Override
        public boolean isRolledBackToSavepoint() {
            return transaction.isRolledBackToSavepoint();
        }
    }

    @Override
    public void renew(String owner, Duration lease) {
        journal.renew(owner, lease);
    }

    @Override
    public @Nullable String findStepId(String name, String operationId) {
        return journal.findStepId(name, operationId);
    }

    @Override
    public boolean isEnding(String stepId) {
        return journal.isEnding(stepId);
    }

    @Override
    public List<StoredStep> steps(String attempt) {
        return journal.steps(attempt);
    }

    @Override
    public List<String> attemptsHoldingLocks(Collection<Resource> locks) {
        return journal.attemptsHoldingLocks(locks);
    }

    @Override
    public Statistics survey() {
        return journal.survey();
    }

    @Override
    public List<String> stuck(int maximum) {
        return journal.stuck(maximum);
    }

    @Override
    public boolean cleanUp() {
        return journal.cleanUp();
    }
}
