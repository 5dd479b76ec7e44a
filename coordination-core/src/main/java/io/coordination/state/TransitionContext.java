package io.coordination.state;

import org.jspecify.annotations.Nullable;

/** The view that guards and actions have of their transition. Use it only on the thread of the guard or action. */
public interface TransitionContext<S, E> {

    /**
     * Returns the key of a {@linkplain SharedStates shared} state or the name of a local state, such as {@code order
     * 17}; empty if it is unknown.
     */
    default String key() {
        return "";
    }

    S from();

    S to();

    /** {@return the event of the request, or null if the request specified the target state} */
    @Nullable
    E event();

    /**
     * Adds a rollback while an action is running. Rollbacks run in reverse order if the transition fails.
     *
     * @throws IllegalStateException if called from a guard, which must have no side effects
     */
    void onRollback(TransitionBuilder.Work<S, E> rollback);
}
