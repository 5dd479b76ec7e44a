package io.coordination.journal;

import io.coordination.runtime.SanitizingLogger;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Schedules another rollback for steps that kept running after recovery took over their {@link Attempt} (one run of an
 * outermost operation). The steps are written as a new attempt, which claims their operation ids again. If a later call
 * already owns an id, a rollback that does not use the attempt id would undo that call, so it is skipped.
 */
record LateStepRecorder(JournalContext context, Owner owner) {

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    /**
     * Writes the steps to the journal as a new attempt. Returns false if this is not possible yet and must be retried
     * later.
     */
    boolean tryRecord(RunningAttempt lateAttempt, List<Attempt.LateStep> steps) {
        boolean needsIds = steps.stream().anyMatch(step -> step.intent().hasId())
                && steps.stream().anyMatch(step -> step.needsRollback() && !step.usesAttemptId());
        if (needsIds && context.readAttempt(lateAttempt.id).isOpen()) {
            // The original attempt still owns the operation ids
            return false;
        }
        String attemptId = owner.newAttempt(List::of);
        try {
            owner.ensureLeaseHeld();
            String rootId = Intent.stepIdOf(attemptId, 0);
            List<End> aborts = copySteps(steps, attemptId, needsIds);
            StoredStep root = aborts == null ? null : context.journal().get().step(rootId);
            // If the new attempt has been taken over, the takeover may have missed its last steps
            if (aborts == null || root == null || root.end() != null) {
                return false;
            }
            owner.release(rootId, aborts, "");
            log.info(
                    "The operation {} kept running after it was taken over, and will be undone again.",
                    lateAttempt.operationId);
            return true;
        } finally {
            owner.deactivate(attemptId);
        }
    }

    /**
     * Copies the steps to the new attempt. Returns the abort records that hold their results, or null if an earlier
     * copy still owns an operation id.
     */
    private @Nullable List<End> copySteps(List<Attempt.LateStep> steps, String attemptId, boolean needsIds) {
        Journal journal = context.journal().get();
        List<End> aborts = new ArrayList<>();
        boolean hasLaterCall = false;
        for (int position = 0; position < steps.size(); position++) {
            Attempt.LateStep step = steps.get(position);
            String id = Intent.stepIdOf(attemptId, position);
            boolean isWritten = false;
            if (needsIds && step.intent().hasId() && !hasLaterCall) {
                String owningStepId = journal.begin(step.intent().copy(id, true, step.needsRollback()), owner.id);
                isWritten = owningStepId.equals(id);
                if (!isWritten && !isLaterCall(owningStepId, step.intent())) {
                    return null;
                }
                hasLaterCall = !isWritten;
            }
            if (!isWritten) {
                boolean isSkipped = step.needsRollback() && hasLaterCall && !step.usesAttemptId();
                journal.begin(step.intent().copy(id, false, step.needsRollback() && !isSkipped), owner.id);
                if (isSkipped) {
                    warnAboutLateEffect(step.intent());
                }
            }
            if (!step.result().isEmpty()) {
                aborts.add(End.abort(id, step.result()));
            }
        }
        return aborts;
    }

    private boolean isLaterCall(String owningStepId, Intent intent) {
        StoredStep step = context.journal().get().step(owningStepId);
        return step != null && !step.intent().attemptId().equals(intent.attemptId());
    }

    private static void warnAboutLateEffect(Intent step) {
        log.warn(
                "The operation {} kept running after it was undone, and has since been called again."
                        + " Its rollback does not run again, because it would undo the later call."
                        + " Check for a late effect, and pass OperationContext.attemptId() to remote systems.",
                step.operationId());
    }
}
