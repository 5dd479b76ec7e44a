package io.coordination.journal;

import io.coordination.Mutant;
import io.coordination.Mutation;
import java.util.stream.Stream;

/**
 * Mutations that each weaken one safety rule of durable operations. The owner is the instance that runs an attempt, and
 * the verdict is the record of the attempt's success or abort.
 */
final class JournalMutations {

    private static final String KEPT_STEP_UNDONE = "a kept step is undone";
    private static final String STEP_LOST =
            "a step is neither kept, undone nor stuck|a holder of the lock builds on half-done work";
    private static final String LATE_COMMIT = "a transaction commits after an abort";
    private static final String FALSE_RESULT = "a caller gets the result of a step that is not kept";
    private static final String OUT_OF_ORDER = "a step is undone out of order";

    private JournalMutations() {}

    static Stream<Mutation> all() {
        return Stream.concat(ownerMutations(), recoveryMutations());
    }

    private static Stream<Mutation> ownerMutations() {
        return Stream.of(
                new Mutation(
                        "an owner undoes a step while its success may arrive",
                        KEPT_STEP_UNDONE + "|" + LATE_COMMIT,
                        Mutant.of(Attempt.class, "(verdict == Verdict.OPEN || verdict == Verdict.SUCCESS)", "true")),
                new Mutation(
                                "an owner does not wait for the end of its transaction",
                                KEPT_STEP_UNDONE + "|" + LATE_COMMIT,
                                Mutant.of(RunningAttempt.class, "journal.isEnding(rootId())", "false"))
                        .foundBySeed(120),
                new Mutation(
                        "a success sent with its commit is assumed never to arrive late",
                        KEPT_STEP_UNDONE + "|" + LATE_COMMIT,
                        Mutant.of(Attempt.class, "void markCommitInDoubt() {", "$0 if (true) return;")),
                new Mutation(
                        "a commit counts although the insert of the verdict has failed",
                        FALSE_RESULT + "|" + STEP_LOST,
                        Mutant.of(
                                RunningAttempt.class, "isVerdictInserted && verdictTransaction", "verdictTransaction")),
                new Mutation(
                        "a transaction commits although another verdict exists",
                        LATE_COMMIT,
                        Mutant.of(
                                RunningAttempt.class,
                                "attempt.recordVerdict(false)); throw notCommittedError(null);",
                                "attempt.recordVerdict(attempt != null));")),
                new Mutation(
                        "an abort counts as the owner's success",
                        FALSE_RESULT + "|" + STEP_LOST,
                        Mutant.of(
                                        RunningAttempt.class,
                                        "attempt.recordVerdict(verdict.isSuccess())",
                                        "attempt.recordVerdict(verdict != null)")
                                .and(
                                        RunningAttempt.class,
                                        "verdict != null && owner.isLeaseHeldSince(leaseMarker)",
                                        "verdict != null")),
                new Mutation(
                        "a lease is never considered lost",
                        LATE_COMMIT + "|" + FALSE_RESULT + "|" + STEP_LOST,
                        Mutant.of(OwnerLease.class, "generation == expectedGeneration && isHeld(now)", "true")),
                new Mutation(
                        "a nested step begins without reading the root",
                        STEP_LOST + "|" + OUT_OF_ORDER,
                        Mutant.of(RunningAttempt.class, "if (!intent.isRoot()) { //", "if (false) { //")),
                new Mutation(
                        "a success keeps the steps that have failed",
                        "a success keeps a step that has failed",
                        Mutant.of(End.class, "isSuccess && !excludedSteps.contains(step)", "isSuccess")),
                new Mutation(
                        "a nested step is undone while its commit is in flight",
                        STEP_LOST,
                        Mutant.of(DurableCall.class, "mayStillCommit && components", "false && components")),
                new Mutation(
                        "an owner deletes a step whose rollback has failed",
                        STEP_LOST,
                        Mutant.of(Attempt.class, "!pendingRollbacks.isEmpty() && verdict != Verdict.PURGED", "false")),
                new Mutation(
                        "an owner deletes an attempt that is in doubt",
                        STEP_LOST + "|an id has succeeded twice|" + LATE_COMMIT,
                        Mutant.of(
                                Attempt.class,
                                "if (isInDoubt || !pendingRollbacks",
                                "if (!isInDoubt && !pendingRollbacks")),
                new Mutation(
                        "an owner does not retry closing an attempt",
                        STEP_LOST + "|an attempt stays open",
                        Mutant.of(AttemptCloser.class, "pendingRetries.add(closeAction); retryTask", "retryTask")),
                new Mutation(
                        "a late effect is not undone again",
                        STEP_LOST,
                        Mutant.of(
                                Attempt.class,
                                "new CloseAction.RepeatRollbacks(lateSteps())",
                                "new CloseAction.RepeatRollbacks(List.of())")),
                new Mutation(
                        "a repeated rollback ignores a later call",
                        "a repeated rollback may undo a later call",
                        Mutant.of(
                                LateStepRecorder.class, "step.needsRollback() && !isSkipped", "step.needsRollback()")),
                new Mutation(
                        "a success releases its id",
                        "an id has succeeded twice",
                        Mutant.of(Change.class, "Kind.KEEP :", "Kind.KEEP_WITHOUT_ID :")),
                new Mutation(
                                "a step without a rollback releases its id while the success may arrive",
                                "an id has succeeded twice",
                                Mutant.of(
                                        DurableCall.class,
                                        "if (!attempt.queryState(state -> state.mayUndo(id)))",
                                        "if (intent().hasRollback() && !attempt.queryState(state -> state.mayUndo(id)))"))
                        .foundBySeed(3867),
                new Mutation(
                        "a duplicate gets the result of an open step",
                        FALSE_RESULT,
                        Mutant.of(StoredAttempt.class, "(isKept(step) ||", "(true ||")));
    }

    private static Stream<Mutation> recoveryMutations() {
        return Stream.of(
                new Mutation(
                        "a recovery commits no verdict",
                        "a recovery undoes a step before the verdict",
                        Mutant.of(StoredAttempt.class, "return verdict() == null ?", "return false ?")),
                new Mutation(
                        "a recovery does not abort nested steps",
                        LATE_COMMIT + "|" + STEP_LOST,
                        Mutant.of(StoredAttempt.class, "step -> step.end() == null", "step -> false")),
                new Mutation(
                        "a recovery ignores a success",
                        KEPT_STEP_UNDONE,
                        Mutant.of(StoredAttempt.class, "hasRollback() || isKept(step)", "$0 && step == null")),
                new Mutation(
                        "a recovery undoes the first step first",
                        OUT_OF_ORDER,
                        Mutant.of(StoredAttempt.class, "Collections.reverse(stepsToUndo);", "")),
                new Mutation(
                        "a recovery closes an attempt whose rollback has failed",
                        STEP_LOST,
                        Mutant.of(
                                Takeover.class,
                                "if (!problem.isEmpty()) { return reportStuck(",
                                "if (false) { return reportStuck(")),
                new Mutation(
                        "a recovery continues without its claim",
                        "two instances undo a step without a suspicion",
                        Mutant.of(Takeover.class, "!journal.replace(rootId, observed, claim)", "$0 && false")),
                new Mutation(
                        "the next holder proceeds although an attempt is still open",
                        "a holder of the lock builds on half-done work",
                        Mutant.of(LockGuard.class, "if (unfinished == null)", "if (unfinished == null || true)")),
                new Mutation(
                        "a rollback attempt that kills its instance is not counted",
                        "a rollback keeps killing instances",
                        Mutant.of(Progress.class, "crashes + 1", "crashes")),
                new Mutation(
                        "owners are suspected right after an outage",
                        "an owner is suspected because of an outage",
                        Mutant.of(OwnerLease.class, "now.nanos() - stableSince.nanos() >= durationNanos / 2", "true")));
    }
}
