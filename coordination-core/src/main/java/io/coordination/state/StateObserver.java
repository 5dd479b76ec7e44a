package io.coordination.state;

/**
 * Observes all state managers created by one {@link StateManagers}, for example for metrics and events. All methods do
 * nothing by default.
 *
 * <p>May be called on any thread. Implementations must not block or throw exceptions.
 */
public interface StateObserver {

    /** Called when a request is about to run, on the thread that runs and completes it. */
    default void began(AtomicStateManager<?, ?> manager) {}

    /**
     * Called when a request has completed. The caller's transaction may still be rolled back, which also reverts a
     * change to a shared state; see {@link #changed}.
     */
    default void ended(AtomicStateManager<?, ?> manager, TransitionRecord<?> transition) {}

    /**
     * Called when a state change is final. For a shared state changed in the caller's transaction, this is after the
     * commit.
     */
    default void changed(AtomicStateManager<?, ?> manager, TransitionRecord<?> transition) {}

    /** Called when the rollback of an action has failed, so that the action must be undone manually. */
    default void notUndone(AtomicStateManager<?, ?> manager, TransitionRecord<?> transition, Throwable failure) {}

    default void listenerFailed(AtomicStateManager<?, ?> manager, Throwable failure) {}
}
