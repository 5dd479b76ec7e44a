package io.coordination.journal;

import io.coordination.lock.Resource;
import io.coordination.work.internal.CallerContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An attempt (one run of an outermost operation) as read from the journal, with the rules by which an instance recovers
 * it or responds to a duplicate call. Performs no I/O.
 *
 * @param steps the steps in order; empty if the journal does not contain the attempt
 */
record StoredAttempt(List<StoredStep> steps) {

    /** After this many consecutive rollbacks that reported no outcome, only an operator can trigger another retry. */
    static final int MAX_CRASHES = 5;

    private static final int MAX_DESCRIBED_STEPS = 20;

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

    /** Returns the stored result of a step, or an empty string if there is none. */
    String resultOf(StoredStep step) {
        End end = step.end();
        StoredStep last = steps.getLast();
        return step.intent().isRoot() && last.intent().isResultOfRoot()
                ? last.intent().arguments()
                : end == null ? "" : end.result();
    }

    /** Returns the verdict (the end record of the root step), or null if the attempt can still succeed. */
    @Nullable
    End verdict() {
        return root().intent().isRoot() ? root().end() : null;
    }

    boolean hasSucceeded() {
        End verdict = verdict();
        return verdict != null && verdict.isSuccess();
    }

    /** Returns whether the last rollback has failed and its retry is not yet due. */
    boolean isBackingOff() {
        return !root().progress().isDue();
    }

    boolean hasCrashedTooOften() {
        return root().progress().crashes() >= MAX_CRASHES;
    }

    /** Returns one line for each of the first steps to undo, with its name and its arguments. */
    String describeArguments() {
        return stepsToUndo().stream()
                .limit(MAX_DESCRIBED_STEPS)
                .map(step -> step.intent().name() + " "
                        + StoredValues.parse(step.intent().arguments()).toDisplayText())
                .collect(Collectors.joining("\n"));
    }

    /** Returns the steps that must be rolled back if the attempt does not succeed, in reverse order. */
    List<StoredStep> stepsToUndo() {
        List<StoredStep> stepsToUndo = new ArrayList<>(steps);
        stepsToUndo.removeIf(step -> !step.intent().hasRollback() || isKept(step));
        Collections.reverse(stepsToUndo);
        return stepsToUndo;
    }

    /**
     * Returns the end records that must be committed before a rollback may run. The verdict is committed first and on
     * its own, because only then are all steps known.
     */
    List<End> missingAborts() {
        return verdict() == null
                ? List.of(End.abort(root().id(), ""))
                : stepsToUndo().stream()
                        .filter(step -> step.end() == null)
                        .map(step -> End.abort(step.id(), ""))
                        .toList();
    }

    Set<Resource> locks() {
        Set<Resource> locks = new LinkedHashSet<>();
        steps.forEach(step -> locks.addAll(step.intent().locks()));
        return locks;
    }

    /**
     * Returns the changes that close the attempt. All rows are retained, because a paused owner must still be able to
     * read the verdict, whether it is a success or an abort.
     */
    List<Change> closingChanges() {
        return steps.stream()
                .map(step -> Change.forClose(step.intent(), verdict()))
                .toList();
    }

    boolean hasResult(String stepId, CallerContext caller) {
        StoredStep step = step(stepId);
        return step != null && hasResult(step) && !caller.hasOtherTenantThan(StoredValues.tenantOf(step));
    }

    boolean hasResult(StoredStep step) {
        return step.intent().hasId() && (isKept(step) || step.progress().state() == Progress.State.CLOSED);
    }

    private boolean isKept(StoredStep step) {
        End verdict = verdict();
        return verdict != null && verdict.isStepKept(step.id());
    }
}
