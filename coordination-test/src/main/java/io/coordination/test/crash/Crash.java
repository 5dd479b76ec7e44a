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

    /** Whether a recovery has committed its verdict. Before that, all writes come from the crashed owner. */
    volatile boolean isTakenOver;

    /** Completes when the current rollback attempt has ended, with its problem or with an empty string. */
    volatile CompletableFuture<String> recovery = new CompletableFuture<>();

    Crash(String step, Point point) {
        this.step = step;
        this.point = point;
    }

    /** Returns whether the crash occurs now that this intent has been committed. */
    boolean triggersAt(Intent intent) {
        if (intent.name().equals(step) || intent.operationId().equals(step)) {
            candidates.add(intent.id());
        }
        return point == Point.BEFORE_BODY && triggers(intent.id());
    }

    /** Returns whether the crash occurs now that the body of a step has returned. */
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
