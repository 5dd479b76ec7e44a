package io.coordination.state;

/** The outcome of a request for a transition. */
public enum TransitionStatus {
    /** The state has changed. */
    COMMITTED,
    /** The actions of an internal transition have run, and the state is unchanged. */
    INTERNAL,
    /** No transition leads from the current state to the requested state. */
    NOT_PERMITTED,
    /** A condition of the transition is not true. */
    GUARD_REJECTED,
    /** A guard threw an exception, so a condition could not be evaluated. */
    GUARD_ERROR,
    /** An action failed. The preceding actions are undone. */
    ACTION_FAILED,
    /** The actions timed out and are undone. */
    TIMED_OUT,
    /** Another instance has changed the shared state first, or the entity was removed. The actions are undone. */
    CONFLICT,
    /** A later holder of the lock has changed the shared state, or the lease is lost. The actions are undone. */
    FENCED,
    /**
     * The store did not confirm whether it wrote the change to the shared state. The actions are not undone, and manual
     * intervention is needed.
     */
    UNKNOWN,
    /**
     * The request waited too long, too many requests were waiting, the managers are closed, or the store failed. The
     * actions are undone.
     */
    REJECTED,
    /**
     * The request was made by an action or a listener, and runs after the current transition. It is dropped if the
     * action's transition fails. Its result is logged unless it is a success.
     */
    DEFERRED,
    /**
     * The requested state is the current one, and the definition
     * {@linkplain StateDefinitionBuilder#ignoreRepeatedStates ignores repeated states}. Nothing has happened.
     */
    UNCHANGED
}
