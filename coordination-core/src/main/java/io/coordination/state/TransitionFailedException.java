package io.coordination.state;

import io.coordination.CoordinationException;

/** Thrown when a transition did not happen. The cause is the exception thrown by an action or a guard, if any. */
public final class TransitionFailedException extends CoordinationException {

    private static final long serialVersionUID = 1;

    private static final String ROLLBACK_NOTE = " Actions that have a rollback are undone.";

    private final transient TransitionResult<?> result;

    TransitionFailedException(TransitionResult<?> result) {
        super(
                "From " + result.from() + (result.to() == null ? "" : " to " + result.to()) + ": " + describe(result),
                result.cause());
        this.result = result;
        result.rollbackFailures().forEach(this::addSuppressed);
    }

    public TransitionResult<?> result() {
        return result;
    }

    private static String describe(TransitionResult<?> result) {
        return switch (result.status()) {
            case NOT_PERMITTED ->
                "there is no such transition. Check " + (result.to() == null ? "canFire" : "state()")
                        + " first, or add a transition.";
            case GUARD_REJECTED -> "a condition is not true.";
            case GUARD_ERROR -> "a guard threw an exception.";
            case ACTION_FAILED -> "an action failed." + ROLLBACK_NOTE;
            case TIMED_OUT -> "its actions took too long." + ROLLBACK_NOTE;
            case CONFLICT ->
                "another instance changed the state first, or the entity was removed." + ROLLBACK_NOTE
                        + " Check the current state.";
            case FENCED ->
                "the lease has ended, or a later holder of the lock changed the state first." + ROLLBACK_NOTE;
            case UNKNOWN ->
                "the store did not confirm whether the change was written."
                        + " The actions are not undone: check the state and the effects of the actions.";
            case REJECTED ->
                result.cause() == null
                        ? "too many requests were waiting, or the wait timed out."
                        : "the request was rejected; see the cause." + ROLLBACK_NOTE;
            case DEFERRED -> "it was requested within another transition, and runs after that transition.";
            case COMMITTED, INTERNAL, UNCHANGED -> "the request succeeded.";
        };
    }
}
