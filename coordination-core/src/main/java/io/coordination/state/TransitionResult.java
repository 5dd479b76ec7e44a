package io.coordination.state;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one request. Other requests may have changed the state since then.
 *
 * @param to the requested state; null if no transition was found
 * @param version the number of times the state has changed
 * @param cause the exception; null if none was thrown
 * @param rollbackFailures the failures of rollbacks, which need manual intervention. Rollbacks that run after the
 *     caller's transaction report to {@link StateObserver#notUndone} instead
 */
public record TransitionResult<S>(
        TransitionStatus status,
        S from,
        @Nullable S to,
        long version,
        @Nullable Throwable cause,
        List<Throwable> rollbackFailures) {

    public TransitionResult {
        rollbackFailures = List.copyOf(rollbackFailures);
    }

    /** {@return whether the requested transition happened} */
    public boolean isDone() {
        return status == TransitionStatus.COMMITTED || status == TransitionStatus.INTERNAL;
    }

    /**
     * Returns this result if the transition {@linkplain #isDone() happened} or
     * {@linkplain TransitionStatus#UNCHANGED was not needed}, and throws {@link TransitionFailedException} otherwise.
     */
    public TransitionResult<S> orThrow() {
        if (!isDone() && status != TransitionStatus.UNCHANGED) {
            throw new TransitionFailedException(this);
        }
        return this;
    }
}
