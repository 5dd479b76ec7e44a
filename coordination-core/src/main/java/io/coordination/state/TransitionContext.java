package io.coordination.state;

import org.jspecify.annotations.Nullable;

/** The view that guards and actions have of their transition. Threads: that of the guard or action. */
public interface TransitionContext<S, E> {

    /** Returns the key of a {@linkplain SharedStates shared} state, and the name of any other, such as {@code order 17}; empty if it is not known. */
    default String key() {
        return "";
    }

    S from();

    S to();

    /** {@return the event of the request; null if it named the target state} */
    @Nullable
    E event();

    /**
     * Adds a rollback while an action runs. Rollbacks run in reverse order if the transition does not happen.
     *
     * @throws IllegalStateException in a guard, which does nothing that could be undone
     */
    void onRollback(TransitionBuilder.Work<S, E> rollback);
}
