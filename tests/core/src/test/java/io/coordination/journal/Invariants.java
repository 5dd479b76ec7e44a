package io.coordination.journal;

import io.coordination.journal.WalkStep.Kind;
import io.coordination.journal.WalkStep.RollbackDefect;
import io.coordination.operation.RollbackContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks the guarantees of durable operations during a {@link JournalWalk}, a seeded random simulation. A step is kept
 * if its success is committed, so that it must not be undone. The first violation is recorded instead of thrown,
 * because the production code would catch the exception.
 */
final class Invariants implements SimulatedTables.Listener {

    private final JournalWalk walk;
    private final Map<String, WalkStep> steps = new LinkedHashMap<>();

    /** The verdicts (success or abort records) by attempt id, retained even after the journal has deleted them. */
    private final Map<String, End> verdicts = new HashMap<>();

    /** The attempts whose steps were written again, so that two recoveries may undo them. */
    private final Set<String> repeatedAttempts = new HashSet<>();

    private @Nullable String violation;

    Invariants(JournalWalk walk) {
        this.walk = walk;
    }

    void require(boolean condition, String rule, Object subject) {
        if (!condition && violation == null) {
            violation = rule + "\nat " + subject;
            walk.log("violation:", rule, subject);
        }
    }

    @Nullable
    String violation() {
        return violation;
    }

    WalkStep add(Function<String, WalkStep> stepFactory) {
        WalkStep step = stepFactory.apply("s" + steps.size());
        steps.put(step.name, step);
        return step;
    }

    WalkStep find(String argumentOrResult) {
        return steps.get(argumentOrResult.replace(MarkingValueCodec.READ_MARKER, ""));
    }

    private List<WalkStep> stepsBegunIn(String attempt) {
        return steps.values().stream()
                .filter(step -> step.hasBegun() && step.attempt().equals(attempt))
                .toList();
    }

    @Override
    public void onInsert(Intent intent) {
        WalkStep step = find(intent.arguments());
        String attempt = Intent.attemptIdOf(intent.attemptId());
        boolean isRewritten = !intent.id().equals(intent.attemptId());
        if (isRewritten && repeatedAttempts.add(attempt)) {
            walk.count("repeated attempts");
        }
        if (step == null) {
            return;
        }
        step.writtenId = intent.attemptId();
        if (isRewritten && !step.usesAttemptId) {
            require(
                    !intent.hasRollback() || intent.hasId() || step.operationId == null,
                    "a repeated rollback may undo a later call",
                    step);
            step.isLateEffectKept |=
                    !intent.hasRollback() && stepsBegunIn(attempt).stream().anyMatch(this::hasOtherCallWithSameId);
        }
    }

    private boolean hasOtherCallWithSameId(WalkStep step) {
        return step.operationId != null
                && steps.values().stream()
                        .anyMatch(other -> other != step && step.operationId.equals(other.operationId));
    }

    void onBegin(WalkStep step, String id) {
        walk.log(step.instance, step, "begins as", id, "within", step.outer, "with id", step.operationId);
        require(step.rollbackCount == step.recoveryCount, "a body runs after its own rollback", step);
        step.id = id;
        End verdict = verdicts.get(step.attempt());
        require(verdict == null || !verdict.isSuccess(), "a body runs after the success", step);
    }

    void onLockAcquired(WalkStep root) {
        walk.log(root.instance, root, "holds the lock");
        for (WalkStep earlier : steps.values()) {
            boolean isIncomplete = earlier.isLocked && needsRollback(earlier) && earlier.undoneEffects < 0;
            require(!isIncomplete, "a holder of the lock builds on half-done work", earlier);
        }
    }

    @Override
    public void onVerdict(End verdict, String writer, String owner) {
        String attempt = Intent.attemptIdOf(verdict.stepId());
        End earlier = verdicts.putIfAbsent(attempt, verdict);
        if (verdict.isSuccess()) {
            require(earlier == null, "a success is committed after an abort", attempt);
            stepsBegunIn(attempt).stream()
                    .filter(step -> verdict.isStepKept(step.id))
                    .forEach(this::markKept);
            walk.count(verdict.excludedSteps().isEmpty() ? "successes" : "partial successes");
        } else if (!writer.equals(owner) && walk.isAlive(owner)) {
            walk.count("wrong suspicions");
            require(!walk.hasOnlyKillsAndOutages, "an owner is suspected because of an outage", attempt);
        }
    }

    private void markKept(WalkStep step) {
        require(step.hasFullyReturned(), "a success keeps a step that has failed", step);
        require(step.rollbackCount == 0, "a kept step is undone", step);
        long now = walk.scheduler.now();
        for (WalkStep other : steps.values()) {
            boolean isRetained = other.isKept && now - other.keptAt < JournalWalk.RETENTION;
            require(
                    !isRetained || step.operationId == null || !step.operationId.equals(other.operationId),
                    "an id has succeeded twice",
                    step);
        }
        step.isKept = true;
        step.keptAt = now;
    }

    /** Called when the transaction that contains the work of a step has committed. */
    void onCommit(WalkStep step) {
        step.effectCount++;
        if (step.hasBegun()) {
            require(
                    step.outer == null ? step.isKept : step.recoveryCount == 0,
                    "a transaction commits after an abort",
                    step);
        }
    }

    /** Called when a caller without a transaction has received a result. */
    void onResultReturned(WalkStep root, @Nullable String result) {
        WalkStep source = result == null ? null : find(result);
        if (source != root) {
            walk.count("stored results");
        }
        require(
                root.kind == Kind.PLAIN || source != null && source.isKept,
                "a caller gets the result of a step that is not kept",
                root);
    }

    void onRollback(WalkStep step, SimulatedInstance instance, RollbackContext context, boolean isRecovery) {
        require(!step.isKept, "a kept step is undone", step);
        require(!step.hasBegun() || step.id.equals(context.attemptId()), "a rollback has another attempt id", step);
        boolean overlaps = step.undoneBy != null && !step.undoneBy.tasks.isDead;
        require(!walk.hasOnlyKillsAndOutages || !overlaps, "two instances undo a step without a suspicion", step);
        if (isRecovery) {
            onRecovery(step, context);
        }
        step.undoneBy = instance;
        step.rollbackCount++;
    }

    /** Only crashes in a row stop the recovery. */
    void onOutcomeReported(String attempt) {
        stepsBegunIn(attempt).forEach(step -> step.recoveriesWithoutOutcome = 0);
    }

    private void onRecovery(WalkStep step, RollbackContext context) {
        String attempt = Intent.attemptIdOf(context.attemptId());
        step.recoveryCount++;
        step.recoveriesWithoutOutcome++;
        require(verdicts.containsKey(attempt), "a recovery undoes a step before the verdict", step);
        require(
                context.result() != null || step.outer == null || !step.hasReturned || !step.hasBegun(),
                "a rollback lacks the result of its step",
                step);
        if (!repeatedAttempts.contains(attempt)) {
            require(
                    step.rollbackDefect != RollbackDefect.KILLS
                            || !walk.hasFaultyRollbacks
                            || step.recoveriesWithoutOutcome <= StoredAttempt.MAX_CRASHES,
                    "a rollback keeps killing instances",
                    step);
            for (WalkStep other : stepsBegunIn(attempt)) {
                boolean isLater = other.id.compareTo(context.attemptId()) > 0;
                require(
                        !isLater || !needsRollback(other) || other.rollbackCount > 0,
                        "a step is undone out of order",
                        step);
            }
        }
    }

    private static boolean needsRollback(WalkStep step) {
        return step.kind == Kind.DURABLE && step.hasBegun() && !step.isKept;
    }

    /**
     * Returns a step that is neither kept, undone nor stuck, or null if there is none. A step whose instance has died
     * may still take effect after its rollback.
     *
     * @param stuck the attempt ids of the steps that are reported as stuck
     */
    @Nullable
    WalkStep findUnsettledStep(Set<String> stuck) {
        return steps.values().stream()
                .filter(step -> needsRollback(step) && !stuck.contains(step.id))
                .filter(step -> step.undoneEffects
                        < (step.instance.tasks.isDead || step.isLateEffectKept ? 0 : step.effectCount))
                .findFirst()
                .orElse(null);
    }
}
