package io.coordination.state;

import io.coordination.CoordinationException;

/** A transition did not happen. The cause is the exception of an action or a guard, if there is one. */
public final class TransitionFailedException extends CoordinationException {

    private static final long serialVersionUID = 1;

    private static final String UNDONE = " Those of its actions that have a rollback are undone.";

    private final transient TransitionResult<?> result;

    TransitionFailedException(TransitionResult<?> result) {
        super(
                "From " + result.from() + (result.to() == null ? "" : " to " + result.to()) + ": " + inWords(result),
                result.cause());
        this.result = result;
        result.rollbackFailures().forEach(this::addSuppressed);
    }

    public TransitionResult<?> result() {
        return result;
    }

    private static String inWords(TransitionResult<?> result) {
        return switch (result.status()) {
            case NOT_PERMITTED -> "nothing leads there. Ask canFire, or add a transition.";
            case GUARD_REJECTED -> "a condition is not true.";
            case GUARD_ERROR -> "a guard threw an exception.";
            case ACTION_FAILED -> "an action has failed." + UNDONE;
            case TIMED_OUT -> "its actions took too long." + UNDONE;
            case CONFLICT -> "another instance was first." + UNDONE + " Look at the state that is there now.";
            case FENCED -> "the lease is over, or a later holder of the lock was first." + UNDONE;
            case UNKNOWN ->
                "the store did not say whether it was written. What was done is not undone: look at the state, and then at"
                        + " what belongs to it.";
            case REJECTED ->
                result.cause() == null
                        ? "too many others were before it, or for too long."
                        : "it was refused, and the cause says why." + UNDONE;
            case DEFERRED -> "it was asked for within another transition, and is done after that one.";
            case COMMITTED, INTERNAL -> "it has happened.";
        };
    }
}
