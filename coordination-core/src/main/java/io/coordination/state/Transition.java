package io.coordination.state;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A transition from one state to another, or to the same state.
 *
 * @param event the triggering event; null if the transition is triggered only by requesting its target state
 * @param after the time in the source state that triggers the transition; null if there is none
 * @param timeout the total timeout for all actions; null for no limit
 * @param isRepeatable whether the actions may run again after a conflict with another instance
 * @param recovery undoes the actions of an instance that has died; null if there is no recovery
 * @param isInternal whether the state stays the same and listeners are not notified
 */
record Transition<S, E>(
        S to,
        @Nullable E event,
        @Nullable Duration after,
        List<Condition<S, E>> conditions,
        List<Action<S, E>> actions,
        @Nullable Duration timeout,
        boolean isRepeatable,
        @Nullable Recovery<S, E> recovery,
        boolean isInternal) {

    /**
     * The work that undoes the actions of a dead instance. An instance whose actions take longer than {@code after} is
     * considered dead.
     */
    record Recovery<S, E>(Duration after, TransitionBuilder.Work<S, E> work) {}

    record Condition<S, E>(String name, TransitionBuilder.Guard<S, E> guard) {}

    /** An action of a transition. The rollback is null if there is nothing to undo. */
    record Action<S, E>(TransitionBuilder.Work<S, E> work, TransitionBuilder.@Nullable Work<S, E> rollback) {}
}
