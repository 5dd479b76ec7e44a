package io.coordination.journal;

import io.coordination.lock.Resource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An attempt as an instance has read it, and the rules by which that instance recovers it or answers a duplicate. Pure.
 *
 * @param steps in their order; empty if the journal does not have the attempt
 */
record StoredAttempt(List<StoredStep> steps) {

    /** After so many tries in a row that have reported no end, only an operator starts another. */
    static final int MAXIMUM_CRASHES = 5;

    /** The answer to a call whose operation id a step has. */
    enum Answer {
        /** The step has given the id up since. */
        FREE,
        OTHER_ARGUMENTS,
        RESULT,
        /** The step still runs, or waits for its rollback. */
        OPEN
    }

    boolean isOpen() {
        return !steps.isEmpty() && root().intent().isRoot() && root().progress().state() != Progress.State.CLOSED;
    }

    StoredStep root() {
        return steps.get(0);
    }

    @Nullable
    StoredStep step(String stepId) {
        return steps.stream()
                .filter(step -> step.id().equals(stepId))
                .findFirst()
                .orElse(null);
    }

    /** Null if the attempt can still succeed. */
    @Nullable
    End verdict() {
        return root().intent().isRoot() ? root().end() : null;
    }

    boolean hasSucceeded() {
        End verdict = verdict();
        return verdict != null && verdict.isSuccess();
    }

    /** Whether the last try has failed, and the next one is not due. */
    boolean isWaiting() {
        return !root().progress().isDue();
    }

    boolean hasCrashedTooOften() {
        return root().progress().crashes() >= MAXIMUM_CRASHES;
    }

    /** The steps that are undone unless the attempt still succeeds, the last one first. */
    List<StoredStep> unkept() {
        List<StoredStep> unkept = new ArrayList<>(steps);
        unkept.removeIf(step -> !step.intent().hasRollback() || isKept(step));
        Collections.reverse(unkept);
        return unkept;
    }

    /** The ends that must be committed before a rollback may run. A verdict comes first and alone: only after it are all steps known. */
    List<End> missingAborts() {
        return verdict() == null
                ? List.of(End.abort(root().id(), ""))
                : unkept().stream()
                        .filter(step -> step.end() == null)
                        .map(step -> End.abort(step.id(), ""))
                        .toList();
    }

    Set<Resource> locks() {
        Set<Resource> locks = new LinkedHashSet<>();
        steps.forEach(step -> locks.addAll(step.intent().locks()));
        return locks;
    }

    /** Keeps all rows. A paused owner needs its verdict, whichever it is. */
    List<Change> closing() {
        return steps.stream()
                .map(step -> Change.closing(step.intent(), verdict()))
                .toList();
    }

    Answer answer(String stepId, String fingerprint) {
        StoredStep step = step(stepId);
        if (step == null || !step.intent().hasId()) {
            return Answer.FREE;
        }
        if (!step.intent().fingerprint().equals(fingerprint)) {
            return Answer.OTHER_ARGUMENTS;
        }
        return isKept(step) || step.progress().state() == Progress.State.CLOSED ? Answer.RESULT : Answer.OPEN;
    }

    private boolean isKept(StoredStep step) {
        End verdict = verdict();
        return verdict != null && verdict.keeps(step.id());
    }
}
