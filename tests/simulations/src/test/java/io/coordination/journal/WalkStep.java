package io.coordination.journal;

import org.jspecify.annotations.Nullable;

/** One call of an operation, as the world outside of the journal sees it. */
final class WalkStep {

    enum Kind {
        DURABLE,
        WITHOUT_ROLLBACK,
        /** An outermost operation that is not durable. */
        PLAIN
    }

    /** A flaw of the rollback, which lasts until an operator comes. */
    enum Flaw {
        NONE,
        FAILS,
        KILLS
    }

    final String name;
    final SimulatedInstance instance;
    final @Nullable WalkStep outer;
    final Kind kind;
    final @Nullable String operationId;
    final Flaw flaw;

    /** Its id in the journal; empty until its body has begun. */
    String id = "";

    /** Its id in the journal, for a body that does not ask for it. */
    String writtenId = "";

    /** A late effect is not undone, as the rollback would undo a later call with the same operation id. */
    boolean isLeftOut;

    /** The last run of its body has returned, and so has its call. */
    boolean hasReturned;

    boolean usesAttemptId;
    boolean isLocked;
    boolean isKept;
    long keptAt;
    int effects;

    /** How many effects it had when its last successful rollback began; -1 if there was none. */
    int undoneEffects = -1;

    int rollbacks;
    int recoveries;

    /** The instance in which its rollback runs now. */
    @Nullable
    SimulatedInstance undoneBy;

    WalkStep(
            String name,
            SimulatedInstance instance,
            @Nullable WalkStep outer,
            Kind kind,
            @Nullable String operationId,
            Flaw flaw) {
        this.name = name;
        this.instance = instance;
        this.outer = outer;
        this.kind = kind;
        this.operationId = operationId;
        this.flaw = flaw;
    }

    boolean hasBegun() {
        return !id.isEmpty();
    }

    String attempt() {
        return Intent.attemptOf(id);
    }

    /** Whether it and the nested steps around it have returned. */
    boolean counts() {
        return outer == null || hasReturned && outer.counts();
    }

    @Override
    public String toString() {
        return name;
    }
}
