package io.coordination.state;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A request for a transition, by an event or by its target state. */
final class TransitionRequest<S, E> {

    final @Nullable E event;
    final @Nullable S target;

    /** Null if the caller waits for the result on its own thread. */
    private final @Nullable CompletableFuture<TransitionResult<S>> result;

    /** When its first guard or action began; -1 if none did. Without them it takes no time worth a look at the clock. */
    long calledAt = -1;

    /** Present as soon as the request is in the history. */
    @Nullable
    TransitionRecord<S> record;

    TransitionRequest(@Nullable E event, @Nullable S target, @Nullable CompletableFuture<TransitionResult<S>> result) {
        if (event == null) {
            Objects.requireNonNull(target, "event or state");
        }
        this.event = event;
        this.target = target;
        this.result = result;
    }

    boolean isFor(Transition<S, E> transition) {
        return event != null
                ? event.equals(transition.event())
                : !transition.isInternal() && transition.to().equals(target);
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
        return event != null ? "event " + event : "state " + target;
    }
}
