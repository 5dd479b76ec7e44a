package io.coordination.state;

import io.coordination.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A request for a transition, identified by an event, by its target state, or by the duration of a timeout. */
final class TransitionRequest<S, E> {

    final @Nullable E event;
    final @Nullable S target;
    final @Nullable Duration after;

    /** Null if the caller waits for the result on its own thread. */
    private final @Nullable CompletableFuture<TransitionResult<S>> result;

    /**
     * The time at which the first guard or action began, or -1 if none did. Requests without guards or actions are not
     * timed.
     */
    private long firstCallAt = -1;

    /** Whether the request can be retried from another state, because no non-repeatable action has run. */
    boolean isRepeatable = true;

    /** Set as soon as the request has been added to the history. */
    @Nullable
    TransitionRecord<S> record;

    TransitionRequest(@Nullable E event, @Nullable S target, @Nullable CompletableFuture<TransitionResult<S>> result) {
        if (event == null) {
            Objects.requireNonNull(target, "event or state");
        }
        this.event = event;
        this.target = target;
        this.after = null;
        this.result = result;
    }

    TransitionRequest(Duration after) {
        this.event = null;
        this.target = null;
        this.after = after;
        this.result = null;
    }

    void recordFirstCall(TimeSource time) {
        if (firstCallAt < 0) {
            firstCallAt = time.nanos();
        }
    }

    /**
     * Returns the first matching transition whose conditions are true, or null if there is none. Propagates any
     * exception thrown by a guard.
     */
    @Nullable
    Transition<S, E> selectTransition(
            List<Transition<S, E>> transitions, String name, String key, S from, TimeSource time) throws Exception {
        for (int i = 0; i < transitions.size(); i++) {
            Transition<S, E> candidate = transitions.get(i);
            if (matches(candidate)
                    && (candidate.conditions().isEmpty() || isAllowed(candidate, name, key, from, time))) {
                return candidate;
            }
        }
        return null;
    }

    private boolean isAllowed(Transition<S, E> transition, String name, String key, S from, TimeSource time)
            throws Exception {
        recordFirstCall(time);
        TransitionContext<S, E> context = DefaultTransitionContext.withoutRollback(
                key, from, transition.to(), event, "A guard of " + name + " must not register a rollback.");
        for (Transition.Condition<S, E> condition : transition.conditions()) {
            if (!condition.guard().allows(context)) {
                return false;
            }
        }
        return true;
    }

    boolean matches(Transition<S, E> transition) {
        if (after != null) {
            return after.equals(transition.after());
        }
        return event != null
                ? event.equals(transition.event())
                : !transition.isInternal() && transition.to().equals(target);
    }

    /** Returns the history entry. {@code micros} is the wall-clock time at which the request began. */
    TransitionRecord<S> recordOutcome(long number, TransitionResult<S> outcome, long micros, TimeSource time) {
        record = new TransitionRecord<>(
                number,
                outcome.status(),
                outcome.from(),
                outcome.to(),
                event == null ? null : String.valueOf(event),
                outcome.version(),
                Instant.ofEpochSecond(micros / 1_000_000, micros % 1_000_000 * 1_000),
                firstCallAt < 0 ? Duration.ZERO : Duration.ofNanos(time.nanos() - firstCallAt),
                outcome.cause() == null ? null : String.valueOf(outcome.cause()));
        return record;
    }

    /** Whether a callback or a thread waits for the result. */
    boolean hasReceiver() {
        return result != null && result.getNumberOfDependents() > 0;
    }

    void complete(TransitionResult<S> value) {
        if (result != null) {
            result.complete(value);
        }
    }

    void fail(Throwable failure) {
        if (result != null) {
            result.completeExceptionally(failure);
        }
    }

    @Override
    public String toString() {
        if (after != null) {
            return "timeout after " + after;
        }
        return event != null ? "event " + event : "state " + target;
    }
}
