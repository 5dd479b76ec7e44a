package io.coordination.journal;

import org.jspecify.annotations.Nullable;

/** One call of an operation in a {@link JournalWalk} simulation, as observed from outside the journal. */
final class WalkStep {

    enum Kind {
        DURABLE,
        WITHOUT_ROLLBACK,
        /** An outermost operation that is not durable. */
        PLAIN
    }

    /** A defect in the rollback, which persists until an operator fixes it. */
    enum RollbackDefect {
        NONE,
        FAILS,
        KILLS
    }

    final String name;
    final SimulatedInstance instance;
    final @Nullable WalkStep outer;
    final Kind kind;
    final @Nullable String operationId;
    final RollbackDefect rollbackDefect;

    /** The step's id in the journal, or empty until its body has started. */
    String id = "";

    /** The id under which the step was written, for a body that does not request its attempt id. */
    String writtenId = "";

    /** Whether a late effect is not undone, because the rollback would undo a later call with the same operation id. */
    boolean isLateEffectKept;

    /** Whether the last run of the body and the call itself have returned. */
    boolean hasReturned;

    boolean usesAttemptId;
    boolean isLocked;
    boolean isKept;
    long keptAt;
    int effectCount;

    /** The number of effects when the last successful rollback started, or -1 if there was none. */
    int undoneEffects = -1;

    int rollbackCount;
    int recoveryCount;
    int recoveriesWithoutOutcome;

    /** The instance that is currently running the step's rollback. */
    @Nullable
    SimulatedInstance undoneBy;

    WalkStep(
            String name,
            SimulatedInstance instance,
            @Nullable WalkStep outer,
            Kind kind,
            @Nullable String operationId,
            RollbackDefect rollbackDefect) {
        this.name = name;
        this.instance = instance;
        this.outer = outer;
        this.kind = kind;
        this.operationId = operationId;
        this.rollbackDefect = rollbackDefect;
    }

    boolean hasBegun() {
        return !id.isEmpty();
    }

    String attempt() {
        return Intent.attemptIdOf(id);
    }

    /** Whether this step and all enclosing nested steps have returned. */
    boolean hasFullyReturned() {
        return outer == null || hasReturned && outer.hasFullyReturned();
    }

    @Override
    public String toString() {
        return name;
    }
}
