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
 * An attempt as its owner knows it. A pure state machine: it is told what was written and read, and says which rollback may run and how the attempt
 * is closed. The owner never undoes a step that a verdict of success may keep, and never forgets one that has begun and is neither kept nor undone.
 */
final class Attempt {

    /** The owner's knowledge of the verdict. */
    enum Verdict {
        /** No success can be committed, unless the owner sends one. */
        OPEN,
        /** A success is inserted in a transaction, whose outcome is unknown. */
        IN_TRANSACTION,
        /** A success was sent with its commit, and may still arrive. */
        UNANSWERED,
        SUCCESS,
        /** An instance has taken the attempt over. */
        ABORTED,
        /** A success was sent, and the journal no longer has the attempt. */
        FORGOTTEN
    }

    /** The last write of the owner. */
    sealed interface Closing {

        /** Nothing is left to undo. */
        record Write(List<Change> changes) implements Closing {}

        /** Recovery undoes the rest, with the results that the aborts have. */
        record Release(List<End> aborts) implements Closing {}

        /** These steps ran on after the takeover, so their rollbacks must run once more. The root comes first, even if it needs none. */
        record Repeat(List<Late> steps) implements Closing {}
    }

    /** @param usesAttemptId whether its body has read the attempt id, so that its rollback cannot hit a later attempt */
    record Late(Intent intent, String result, boolean needsRollback, boolean usesAttemptId) {}

    private static final class Step {
        final Intent intent;
        boolean hasBegun;
        boolean hasEnded;
        boolean isLost;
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
    private @Nullable End sent;

    Attempt(String id) {
        this.id = id;
    }

    String rootId() {
        return Intent.idOf(id, 0);
    }

    Verdict verdict() {
        return verdict;
    }

    /** Whether the root is in the journal. */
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

    /** An intent is about to be written. */
    void writes(Intent intent) {
        steps.putIfAbsent(intent.id(), new Step(intent));
    }

    /** An intent was not written, as another step has its operation id. */
    void discard(String stepId) {
        steps.remove(stepId);
    }

    /** An intent is committed. For a nested step, the root must have been read since. Returns whether the body may run. */
    boolean begins(String stepId) {
        boolean mayRun = verdict == Verdict.OPEN;
        step(stepId).hasBegun |= mayRun;
        return mayRun;
    }

    /** The success of a nested step is committed, so any rollback comes after its work. */
    void ended(String stepId) {
        step(stepId).hasEnded = true;
    }

    void usesAttemptId(String stepId) {
        step(stepId).usesAttemptId = true;
    }

    /**
     * Returns the verdict of success to write.
     *
     * @param hasSucceeded tells whether a nested step and all steps around it have succeeded
     */
    End success(String result, Predicate<String> hasSucceeded) {
        Set<String> excluded = new TreeSet<>();
        steps.forEach((stepId, step) -> {
            if (!step.intent.isRoot() && (!step.hasBegun || step.isLost || !hasSucceeded.test(stepId))) {
                excluded.add(stepId);
            }
        });
        return new End(rootId(), true, result, excluded);
    }

    /**
     * A success is about to be written. Returns false if it must not be.
     *
     * @param how {@link Verdict#IN_TRANSACTION} or {@link Verdict#UNANSWERED}
     */
    boolean sends(End success, Verdict how) {
        if (verdict != Verdict.OPEN) {
            return false;
        }
        sent = success;
        verdict = how;
        return true;
    }

    /** The success was sent together with the commit, and neither was answered. So the end of the transaction cannot be awaited. */
    void mayArriveLater() {
        if (verdict == Verdict.IN_TRANSACTION) {
            verdict = Verdict.UNANSWERED;
        }
    }

    /** The journal has this verdict. */
    void decided(boolean isSuccess) {
        verdict = isSuccess ? Verdict.SUCCESS : Verdict.ABORTED;
    }

    /** The root was read; null if it does not exist. */
    void read(@Nullable StoredStep root) {
        End end = root == null ? null : root.end();
        if (isDecided()) {
            return;
        }
        if (end != null) {
            decided(end.isSuccess());
        } else if (root == null) {
            verdict = verdict == Verdict.OPEN ? Verdict.ABORTED : Verdict.FORGOTTEN;
        }
    }

    /** The root was read after the transaction with the success had ended in the database. */
    void readAfterTransaction(@Nullable StoredStep root) {
        read(root);
        if (verdict == Verdict.IN_TRANSACTION) {
            verdict = Verdict.OPEN;
        }
    }

    boolean isDecided() {
        return verdict == Verdict.SUCCESS || isTakenOver();
    }

    /** Whether nothing of the attempt may be committed any more. */
    boolean isTakenOver() {
        return verdict == Verdict.ABORTED || verdict == Verdict.FORGOTTEN;
    }

    /** The executor wants to undo a step, so it cannot count. */
    void lose(String stepId, String result) {
        step(stepId).isLost = true;
        step(stepId).result = result;
    }

    /** Whether the owner may run a rollback itself. Unless the attempt is decided, the root must just have been read. */
    boolean mayUndo(String stepId) {
        return needsRollback(step(stepId)) && (verdict == Verdict.OPEN || verdict == Verdict.SUCCESS);
    }

    void undone(String stepId) {
        step(stepId).isUndone = true;
    }

    /** Whether {@link #close} depends on the root, which must then be read first. */
    boolean closesAfterRead() {
        return !isDecided()
                && (verdict != Verdict.OPEN || steps.values().stream().anyMatch(this::needsRollback));
    }

    /** No body or rollback of the attempt runs in this process any more. */
    Closing close() {
        List<Step> left = steps.values().stream().filter(this::needsRollback).toList();
        if (verdict == Verdict.ABORTED) {
            return new Closing.Repeat(lateSteps());
        }
        boolean isInDoubt = verdict == Verdict.IN_TRANSACTION || verdict == Verdict.UNANSWERED;
        if (isInDoubt || !left.isEmpty() && verdict != Verdict.FORGOTTEN) {
            return new Closing.Release(left.stream()
                    .filter(step -> !step.result.isEmpty())
                    .map(step -> End.abort(step.intent.id(), step.result))
                    .toList());
        }
        boolean keepsResults = steps.values().stream().anyMatch(step -> step.intent.hasId() && isKept(step));
        return new Closing.Write(steps.values().stream()
                .map(step ->
                        keepsResults ? Change.closing(step.intent, sent) : new Change(step.intent, Change.Kind.DELETE))
                .toList());
    }

    private List<Late> lateSteps() {
        Predicate<Step> isLate = step -> needsRollback(step) && !step.hasEnded;
        return steps.values().stream().noneMatch(isLate)
                ? List.of()
                : steps.values().stream()
                        .filter(isLate.or(step -> step.intent.isRoot()))
                        .map(step -> new Late(step.intent, step.result, isLate.test(step), step.usesAttemptId))
                        .toList();
    }

    private boolean needsRollback(Step step) {
        return step.hasBegun && step.intent.hasRollback() && !step.isUndone && !isKept(step);
    }

    private boolean isKept(Step step) {
        return verdict == Verdict.SUCCESS && sent != null && sent.keeps(step.intent.id());
    }

    private Step step(String stepId) {
        return Objects.requireNonNull(steps.get(stepId));
    }
}
