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

    private final String step;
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

    Crash(String step, Point point) {
        this.step = step;
        this.point = point;
    }

    /**
     * Called when a step's intent has been committed. Triggers the crash if it is planned for this point, and returns
     * whether it did.
     */
    boolean triggersAt(Intent intent) {
        if (intent.name().equals(step) || intent.operationId().equals(step)) {
            candidates.add(intent.id());
        }
        return point == Point.BEFORE_BODY && triggers(intent.id());
    }

    /**
     * Called when the body of a step has returned. Triggers the crash if it is planned for this point, and returns
     * whether it did.
     */
    boolean triggersAfter(String stepId) {
        return point == Point.AFTER_BODY && triggers(stepId);
    }

    private boolean triggers(String stepId) {
        return candidates.contains(stepId) && attempt.compareAndSet(null, Intent.attemptOf(stepId));
    }

    /** Returns the id of the crashed attempt, or null until the crash has occurred. */
    @Nullable
    String attempt() {
        return attempt.get();
    }

    @Override
    public String toString() {
        return (point == Point.BEFORE_BODY ? "before" : "after") + " the body of \"" + step + "\"";
    }
}
