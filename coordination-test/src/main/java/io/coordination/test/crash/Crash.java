package io.coordination.test.crash;

import io.coordination.journal.Intent;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One simulated crash, from its planning to its recovery. Thread-safe. */
final class Crash {

    enum Point {
        BEFORE_BODY,
        AFTER_BODY
    }

    private final String stepName;
    private final Point point;

    /** The ids of the running steps that have the chosen name. */
    private final Set<String> candidates = ConcurrentHashMap.newKeySet();

    private final AtomicReference<@Nullable String> attempt = new AtomicReference<>();

    /** Whether the attempt is hidden from recovery polls, so that the test decides when it is rolled back. */
    volatile boolean isHidden = true;

    /**
     * Whether a recovery has taken over the attempt and committed its outcome. Before that, all writes come from the
     * crashed owner.
     */
    volatile boolean isTakenOver;

    /**
     * Completes when the current rollback attempt has ended, with a description of its failure, or with an empty string
     * if it succeeded.
     */
    volatile CompletableFuture<String> recovery = new CompletableFuture<>();

    Crash(String stepName, Point point) {
        this.stepName = stepName;
        this.point = point;
    }

    /**
     * Called when a step's intent has been committed. Triggers the crash if it is planned for this point, and returns
     * whether it did.
     */
    boolean triggerIfBeforeBody(Intent intent) {
        if (intent.name().equals(stepName) || intent.operationId().equals(stepName)) {
            candidates.add(intent.id());
        }
        return point == Point.BEFORE_BODY && tryTrigger(intent.id());
    }

    /**
     * Called when the body of a step has returned. Triggers the crash if it is planned for this point, and returns
     * whether it did.
     */
    boolean triggerIfAfterBody(String stepId) {
        return point == Point.AFTER_BODY && tryTrigger(stepId);
    }

    private boolean tryTrigger(String stepId) {
        return candidates.contains(stepId) && attempt.compareAndSet(null, Intent.attemptIdOf(stepId));
    }

    /** Returns the id of the crashed attempt, or null until the crash has occurred. */
    @Nullable
    String attempt() {
        return attempt.get();
    }

    @Override
    public String toString() {
        return (point == Point.BEFORE_BODY ? "before" : "after") + " the body of \"" + stepName + "\"";
    }
}
