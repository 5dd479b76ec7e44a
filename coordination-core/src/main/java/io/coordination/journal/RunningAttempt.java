package io.coordination.journal;

import io.coordination.operation.InterceptedCall;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Connects the {@link Attempt} of a running operation to the journal. The attempt's <em>verdict</em> is the {@link End}
 * record of its root step, and decides whether the attempt has succeeded or must be undone. Thread-safe.
 */
final class RunningAttempt {

    /** The maximum number of steps that the executor can roll back. */
    private static final int MAXIMUM_STEPS = 10_000;

    /**
     * The longest pause of an open transaction that is assumed. A verdict that is sent together with its commit is not
     * checked afterwards, so abort records must be retained for at least this long.
     */
    private static final Duration MAX_TRANSACTION_PAUSE = Duration.ofHours(12);

    final String id;
    final String operationId;

    private final Journal journal;
    private final Owner owner;
    private final boolean retainsAbortsLongEnough;
    private final Attempt state;
    private final AtomicInteger positionCounter = new AtomicInteger();
    private final Map<String, BooleanSupplier> nestedOutcomes = new ConcurrentHashMap<>();
    /** The steps that need no rollback, and whether the journal knows that. */
    private final Map<Intent, Boolean> skippedRollbacks = new ConcurrentHashMap<>();

    private volatile long leaseMarker;

    /** The transaction that contains the verdict; null if no verdict was written in a transaction. */
    private volatile Journal.@Nullable Transaction transaction;

    /** Whether the verdict was inserted successfully. The caller may commit even though the insert has failed. */
    private volatile boolean isVerdictInserted;

    /** Empty unless a rollback has failed in this process. */
    volatile String problem = "";

    /** Whether a step was left to recovery. So are all earlier steps, because rollbacks must run in reverse order. */
    volatile boolean isLeftToRecovery;

    final AttemptLocks locks;

    RunningAttempt(JournalContext context, Owner owner, DefinitionRegistry definitions, InterceptedCall root) {
        this.journal = context.journal().get();
        this.owner = owner;
        this.retainsAbortsLongEnough = context.settings().retention().compareTo(MAX_TRANSACTION_PAUSE) >= 0;
        this.operationId = root.peekId();
        this.id = owner.newAttempt(root::owners);
        this.state = new Attempt(id);
        this.locks = new AttemptLocks(context, definitions);
    }

    String rootId() {
        return state.rootId();
    }

    /**
     * Adds a nested step, and returns its id.
     *
     * @param hasSucceeded reports whether the step and all its enclosing steps have succeeded
     */
    String addNestedStep(BooleanSupplier hasSucceeded) {
        int position = positionCounter.incrementAndGet();
        if (position > MAXIMUM_STEPS) {
            throw new DurableOperationException(
                    DurableOperationException.Reason.NOT_STORABLE,
                    "The operation " + operationId + " must have at most " + MAXIMUM_STEPS
                            + " durable steps. Split it into several operations.",
                    null);
        }
        String stepId = Intent.stepIdOf(id, position);
        nestedOutcomes.put(stepId, hasSucceeded);
        return stepId;
    }

    boolean hasSucceeded(String nestedStep) {
        BooleanSupplier outcome = nestedOutcomes.get(nestedStep);
        return outcome != null && outcome.getAsBoolean();
    }

    /** Commits an intent. Returns null if the body may run, or else the step that already holds its operation id. */
    @Nullable
    String begin(Intent intent) {
        if (intent.isRoot()) {
            leaseMarker = owner.ensureLeaseHeld();
        }

        updateState(attempt -> attempt.addIntent(intent));
        String owningStepId = journal.begin(intent, owner.id);
        if (!owningStepId.equals(intent.id())) {
            updateState(attempt -> attempt.discard(intent.id()));
            return owningStepId;
        }
        if (!intent.isRoot()) {
            // A takeover commits the verdict and then reads the steps, whereas this call writes the step and then reads
            // the verdict. At least one of them therefore sees the other's write.
            refreshFromRootStep();
        }
        if (!queryState(attempt -> attempt.tryBegin(intent.id()))) {
            if (!intent.isRoot()) {
                journal.write(List.of(new Change(intent, Change.Kind.DELETE)));
            }
            throw notCommittedError(null);
        }
        return null;
    }

    /** Commits the result of the root for a rollback after a crash. */
    void storeResult(Intent root, String result) {
        Intent step = root.toResultStep(result);
        nestedOutcomes.put(step.id(), () -> true);
        updateState(attempt -> {
            attempt.addIntent(step);
            attempt.tryBegin(step.id());
        });
        journal.begin(step, owner.id);
    }

    void refreshFromRootStep() {
        StoredStep root = journal.step(rootId());
        updateState(attempt -> attempt.onRootRead(root));
    }

    /**
     * Determines the verdict unless it is already known. Throws an exception if the journal does not respond, or if a
     * transaction may still commit the verdict.
     */
    void resolveVerdict() {
        Journal.Transaction verdictTransaction = transaction;
        if (queryState(Attempt::isDecided)) {
            return;
        }
        if (verdictTransaction == null || queryState(Attempt::verdict) != Attempt.Verdict.IN_TRANSACTION) {
            refreshFromRootStep();
        } else if (isVerdictInserted && verdictTransaction.isCommitted()) {
            updateState(attempt -> attempt.recordVerdict(true));
        } else if (!verdictTransaction.isCompleting() || journal.isEnding(rootId())) {
            throw notCommittedError(null);
        } else {
            StoredStep root = journal.step(rootId());
            updateState(attempt -> attempt.onRootReadAfterTransaction(root));
        }
    }

    End success(String result) {
        // Evaluate the outcomes before locking the state, because the executor has its own lock
        Set<String> succeeded =
                nestedOutcomes.keySet().stream().filter(this::hasSucceeded).collect(Collectors.toSet());
        return queryState(attempt -> attempt.success(result, succeeded::contains));
    }

    /** Inserts the verdict in a transaction, which must not commit if this method throws. */
    void recordSuccessIn(Journal.Transaction verdictTransaction, End success) {
        assignVerdictTo(verdictTransaction, success);
        insertVerdict(verdictTransaction, success);
    }

    /**
     * Like {@link #recordSuccessIn}, for a transaction that commits immediately afterwards. If the verdict can be sent
     * together with the commit, the transaction does not hold its connection any longer than usual.
     */
    void recordSuccessWithCommit(Journal.Transaction verdictTransaction, End success) {
        assignVerdictTo(verdictTransaction, success);
        Consumer<Journal.Transaction.Commit> onCommitResult = commit -> {
            isVerdictInserted = commit == Journal.Transaction.Commit.CONFIRMED;
            if (commit == Journal.Transaction.Commit.UNANSWERED) {
                updateState(Attempt::markCommitInDoubt);
            }
        };
        if (!retainsAbortsLongEnough || !verdictTransaction.endWithCommit(success, onCommitResult)) {
            insertVerdict(verdictTransaction, success);
        }
    }

    private void assignVerdictTo(Journal.Transaction verdictTransaction, End success) {
        ensureNotAborted();
        if (!queryState(attempt -> attempt.trySendSuccess(success, Attempt.Verdict.IN_TRANSACTION))) {
            throw notCommittedError(null);
        }
        isVerdictInserted = false;
        transaction = verdictTransaction;
    }

    private void insertVerdict(Journal.Transaction verdictTransaction, End success) {
        if (!verdictTransaction.end(success)) {
            updateState(attempt -> attempt.recordVerdict(false));
            throw notCommittedError(null);
        }
        isVerdictInserted = true;
    }

    /** Commits the verdict separately. May be retried until the attempt is decided. */
    void commitSuccess(End success) {
        refreshIfLeaseWasLost();
        queryState(attempt -> attempt.trySendSuccess(success, Attempt.Verdict.COMMIT_IN_DOUBT));
        End verdict = queryState(Attempt::isDecided) ? null : journal.end(success);
        if (verdict != null && owner.isLeaseHeldSince(leaseMarker)) {
            updateState(attempt -> attempt.recordVerdict(verdict.isSuccess()));
        } else if (verdict != null) {
            // After a pause longer than the retention period, an abort record would have been deleted along with the
            // root step
            refreshFromRootStep();
        }
    }

    private void refreshIfLeaseWasLost() {
        if (queryState(Attempt::hasBegun) && !owner.isLeaseHeldSince(leaseMarker)) {
            refreshFromRootStep();
        }
    }

    void ensureNotAborted() {
        try {
            refreshIfLeaseWasLost();
        } catch (RuntimeException failure) {
            throw DurableOperationException.unavailable(
                    "The operation " + operationId + " cannot commit after its lease has expired", failure);
        }
        if (queryState(Attempt::isTakenOver)) {
            throw notCommittedError(null);
        }
    }

    /** Returns the exception for an attempt that has been taken over, or whose verdict is unknown. */
    DurableOperationException notCommittedError(@Nullable Throwable cause) {
        return queryState(Attempt::verdict) == Attempt.Verdict.ABORTED
                ? new DurableOperationException(
                        DurableOperationException.Reason.ABORTED,
                        "The operation " + operationId
                                + " is undone, because this instance was considered dead or has lost the lock."
                                + " Call it again.",
                        cause)
                : new DurableOperationException(
                        DurableOperationException.Reason.OUTCOME_UNKNOWN,
                        "The database has not confirmed the success of the operation " + operationId
                                + ". It has either succeeded, or will be undone. If it has an id, call it again with that id.",
                        cause);
    }

    void skipRollback(Intent step) {
        updateState(attempt -> attempt.markUndone(step.id()));
        skippedRollbacks.putIfAbsent(step, false);
        recordSkippedRollbacks();
    }

    void recordSkippedRollbacks() {
        skippedRollbacks.forEach((step, isRecorded) -> {
            if (!isRecorded) {
                journal.write(List.of(new Change(step, Change.Kind.UNDONE)));
                skippedRollbacks.put(step, true);
            }
        });
    }

    <T> T queryState(Function<Attempt, T> query) {
        synchronized (state) {
            return query.apply(state);
        }
    }

    void updateState(Consumer<Attempt> update) {
        synchronized (state) {
            update.accept(state);
        }
    }
}
