package io.coordination.journal;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state of an attempt, as seen by the process that runs it (its owner). An attempt is one execution of a durable
 * operation with its nested steps. A pure state machine: it is notified of writes and reads, and decides which
 * rollbacks may run and how the attempt is closed. The owner never undoes a step whose success record may have been
 * committed, and tracks every started step until it is committed or undone.
 */
final class Attempt {

    /** The verdict (the final outcome of the attempt in the journal), as far as the owner knows. */
    enum Verdict {
        /** No success record can be committed unless the owner sends one. */
        OPEN,
        /** A success record was inserted in a transaction whose outcome is unknown. */
        IN_TRANSACTION,
        /** A success record was sent together with its commit and may still reach the database. */
        COMMIT_IN_DOUBT,
        SUCCESS,
        /** An instance has taken over the attempt. */
        ABORTED,
        /** A success record was sent, but the journal no longer contains the attempt. */
        PURGED
    }

    /** The owner's final write. */
    sealed interface CloseAction {

        /** Nothing is left to undo. */
        record Write(List<Change> changes) implements CloseAction {}

        /** Recovery undoes the remaining steps, using the results stored in the abort records. */
        record Release(List<End> aborts) implements CloseAction {}

        /**
         * These steps kept running after the takeover, so their rollbacks must run again. The root comes first, even if
         * it needs no rollback.
         */
        record RepeatRollbacks(List<LateStep> steps) implements CloseAction {}
    }

    /**
     * A step that kept running after the attempt was taken over.
     *
     * @param usesAttemptId whether the step's body has read the attempt id, in which case its rollback cannot affect a
     *     later attempt
     */
    record LateStep(Intent intent, String result, boolean needsRollback, boolean usesAttemptId) {}

    private static final class Step {
        final Intent intent;
        boolean hasBegun;
        boolean hasEnded;
        boolean isMarkedForRollback;
        boolean isUndone;
        boolean usesAttemptId;
        String result = "";

        Step(Intent intent) {
            this.intent = intent;
        }
    }

    private final String id;

    private final Map<String, Step> steps = new TreeMap<>();
    private Verdict verdict = Verdict.OPEN;
    private @Nullable End sentSuccess;

    Attempt(String id) {
        this.id = id;
    }

    String rootId() {
        return Intent.stepIdOf(id, 0);
    }

    Verdict verdict() {
        return verdict;
    }

    /** Whether the root step is in the journal. */
    boolean hasBegun() {
        return hasBegun(rootId());
    }

    boolean hasBegun(String stepId) {
        Step step = steps.get(stepId);
        return step != null && step.hasBegun;
    }

    boolean hasNestedSteps() {
        return steps.size() > 1;
    }

    /** Records that an intent is about to be written. */
    void addIntent(Intent intent) {
        steps.putIfAbsent(intent.id(), new Step(intent));
    }

    /** Discards an intent that was not written because another step has its operation id. */
    void discard(String stepId) {
        steps.remove(stepId);
    }

    /**
     * Records that an intent was committed, and returns whether the body may run. For a nested step, the root must have
     * been read after that commit.
     */
    boolean tryBegin(String stepId) {
        boolean mayRun = verdict == Verdict.OPEN;
        step(stepId).hasBegun |= mayRun;
        return mayRun;
    }

    /** Records that a nested step has committed, so its work cannot overlap a later rollback. */
    void markEnded(String stepId) {
        step(stepId).hasEnded = true;
    }

    void markUsesAttemptId(String stepId) {
        step(stepId).usesAttemptId = true;
    }

    /**
     * Returns the success verdict to write.
     *
     * @param hasSucceeded tests whether a nested step and all of its enclosing steps have succeeded
     */
    End success(String result, Predicate<String> hasSucceeded) {
        Set<String> excluded = new TreeSet<>();
        steps.forEach((stepId, step) -> {
            if (!step.intent.isRoot() && (!step.hasBegun || step.isMarkedForRollback || !hasSucceeded.test(stepId))) {
                excluded.add(stepId);
            }
        });
        return new End(rootId(), true, result, excluded);
    }

    /**
     * Records that a success record is about to be written. Returns false if it must not be written.
     *
     * @param pendingVerdict {@link Verdict#IN_TRANSACTION} or {@link Verdict#COMMIT_IN_DOUBT}
     */
    boolean trySendSuccess(End success, Verdict pendingVerdict) {
        if (verdict != Verdict.OPEN) {
            return false;
        }
        sentSuccess = success;
        verdict = pendingVerdict;
        return true;
    }

    /**
     * Records that the success record was sent together with the commit and no response arrived, so the end of the
     * transaction cannot be awaited.
     */
    void markCommitInDoubt() {
        if (verdict == Verdict.IN_TRANSACTION) {
            verdict = Verdict.COMMIT_IN_DOUBT;
        }
    }

    /** Records the verdict found in the journal. */
    void recordVerdict(boolean isSuccess) {
        verdict = isSuccess ? Verdict.SUCCESS : Verdict.ABORTED;
    }

    /** Records the result of reading the root, which is null if the root does not exist. */
    void onRootRead(@Nullable StoredStep root) {
        End end = root == null ? null : root.end();
        if (isDecided()) {
            return;
        }
        if (end != null) {
            recordVerdict(end.isSuccess());
        } else if (root == null) {
            verdict = verdict == Verdict.OPEN ? Verdict.ABORTED : Verdict.PURGED;
        }
    }

    /** Records a read of the root made after the transaction that wrote the success record ended in the database. */
    void onRootReadAfterTransaction(@Nullable StoredStep root) {
        onRootRead(root);
        if (verdict == Verdict.IN_TRANSACTION) {
            verdict = Verdict.OPEN;
        }
    }

    boolean isDecided() {
        return verdict == Verdict.SUCCESS || isTakenOver();
    }

    /** Whether the attempt may no longer commit anything. */
    boolean isTakenOver() {
        return verdict == Verdict.ABORTED || verdict == Verdict.PURGED;
    }

    /** Records that the executor wants to undo a step, so the step can no longer be kept. */
    void markForRollback(String stepId, String result) {
        step(stepId).isMarkedForRollback = true;
        step(stepId).result = result;
    }

    /**
     * Whether the owner may undo the step and release its id. Unless the attempt is decided, the root must have just been read.
     */
    boolean mayUndo(String stepId) {
        return isPending(step(stepId)) && (verdict == Verdict.OPEN || verdict == Verdict.SUCCESS);
    }

    void markUndone(String stepId) {
        step(stepId).isUndone = true;
    }

    /** Whether {@link #close} depends on the root, which must then be read first. */
    boolean needsReadBeforeClose() {
        return !isDecided()
                && (verdict != Verdict.OPEN || steps.values().stream().anyMatch(this::needsRollback));
    }

    /** Closes the attempt. Call this only when none of its bodies or rollbacks is still running in this process. */
    CloseAction close() {
        List<Step> pendingRollbacks =
                steps.values().stream().filter(this::needsRollback).toList();
        if (verdict == Verdict.ABORTED) {
            return new CloseAction.RepeatRollbacks(lateSteps());
        }
        boolean isInDoubt = verdict == Verdict.IN_TRANSACTION || verdict == Verdict.COMMIT_IN_DOUBT;
        if (isInDoubt || !pendingRollbacks.isEmpty() && verdict != Verdict.PURGED) {
            return new CloseAction.Release(pendingRollbacks.stream()
                    .filter(step -> !step.result.isEmpty())
                    .map(step -> End.abort(step.intent.id(), step.result))
                    .toList());
        }
        boolean keepsResults = steps.values().stream().anyMatch(step -> step.intent.hasId() && isKept(step));
        return new CloseAction.Write(steps.values().stream()
                .map(step -> keepsResults
                        ? Change.forClose(step.intent, sentSuccess)
                        : new Change(step.intent, Change.Kind.DELETE))
                .toList());
    }

    private List<LateStep> lateSteps() {
        Predicate<Step> isLate = step -> needsRollback(step) && !step.hasEnded;
        return steps.values().stream().noneMatch(isLate)
                ? List.of()
                : steps.values().stream()
                        .filter(isLate.or(step -> step.intent.isRoot()))
                        .map(step -> new LateStep(step.intent, step.result, isLate.test(step), step.usesAttemptId))
                        .toList();
    }

    private boolean needsRollback(Step step) {
        return step.intent.hasRollback() && isPending(step);
    }

    private boolean isPending(Step step) {
        return step.hasBegun && !step.isUndone && !isKept(step);
    }

    private boolean isKept(Step step) {
        return verdict == Verdict.SUCCESS && sentSuccess != null && sentSuccess.isStepKept(step.intent.id());
    }

    private Step step(String stepId) {
        return Objects.requireNonNull(steps.get(stepId));
    }
}
