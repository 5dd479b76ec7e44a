package io.coordination.state;

import io.coordination.runtime.LogText;
import io.coordination.runtime.internal.Bounds;
import io.coordination.state.Transition.Action;
import io.coordination.state.Transition.Condition;
import io.coordination.state.Transition.Recovery;
import io.coordination.timer.internal.DueTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds one transition. */
public final class TransitionBuilder<S, E> {

    private @Nullable E event;
    private @Nullable Duration delay;
    private final List<Condition<S, E>> conditions = new ArrayList<>();
    private final List<Action<S, E>> actions = new ArrayList<>();
    private @Nullable Duration timeout;
    private boolean isRepeatable;
    private @Nullable Recovery<S, E> recovery;

    TransitionBuilder() {}

    /**
     * A condition of a transition. It must have no side effects and may be evaluated at any time. An exception is
     * treated as an error, not as false.
     */
    @FunctionalInterface
    public interface Guard<S, E> {
        /** Returns whether the condition is true. If this method throws an exception, the transition fails. */
        boolean allows(TransitionContext<S, E> context) throws Exception;
    }

    /** An action or its rollback. */
    @FunctionalInterface
    public interface Work<S, E> {
        /** Performs the work. If this method throws an exception, the preceding actions are undone. */
        void run(TransitionContext<S, E> context) throws Exception;
    }

    /**
     * Sets the event that triggers this transition. Without an event, the transition is triggered by requesting its
     * target state.
     */
    public TransitionBuilder<S, E> on(E value) {
        event = Objects.requireNonNull(value, "event");
        return this;
    }

    /**
     * For a {@linkplain SharedStates shared} state, triggers this transition once the entity has stayed in the source
     * state for this long. Its conditions are evaluated once, at that time. The definition must be a bean.
     *
     * @param duration longer than zero, and at most 100 years
     */
    public TransitionBuilder<S, E> after(Duration duration) {
        if (!Objects.requireNonNull(duration, "duration").isPositive() || duration.compareTo(DueTime.MAX_DELAY) > 0) {
            throw new IllegalArgumentException(
                    "The timeout of a state must be longer than zero and at most 100 years, but was "
                            + LogText.of(duration) + ".");
        }
        delay = duration;
        return this;
    }

    /** Adds a condition. The name is a human-readable description of what must be true. */
    public TransitionBuilder<S, E> when(String name, Guard<S, E> guard) {
        conditions.add(new Condition<>(Objects.requireNonNull(name, "name"), Objects.requireNonNull(guard, "guard")));
        return this;
    }

    /**
     * Adds an action, which runs before the state changes. If it throws an exception, the state is unchanged and the
     * preceding actions are undone.
     */
    public TransitionBuilder<S, E> then(String name, Work<S, E> work) {
        Objects.requireNonNull(name, "name");
        actions.add(new Action<>(Objects.requireNonNull(work, "work"), null));
        return this;
    }

    /** Adds an action with a rollback, which runs if a later action fails or the timeout expires. */
    public TransitionBuilder<S, E> then(String name, Work<S, E> work, Work<S, E> rollback) {
        Objects.requireNonNull(name, "name");
        actions.add(new Action<>(Objects.requireNonNull(work, "work"), Objects.requireNonNull(rollback, "rollback")));
        return this;
    }

    /**
     * Sets the total timeout for all actions, which must be positive. When it expires, the actions are interrupted and
     * undone.
     */
    public TransitionBuilder<S, E> within(Duration value) {
        if (!Objects.requireNonNull(value, "timeout").isPositive()) {
            throw new IllegalArgumentException(
                    "The timeout of a transition must be longer than zero, but was " + LogText.of(value) + ".");
        }
        timeout = value;
        return this;
    }

    /**
     * For a {@linkplain SharedStates shared} state, allows the actions to run again after their rollback if another
     * instance changed the state first.
     */
    public TransitionBuilder<S, E> repeatable() {
        isRepeatable = true;
        return this;
    }

    /**
     * For a {@linkplain SharedStates shared} state, sets the work that undoes the actions of an instance that died
     * before changing the state. It is run by the first request that arrives once the {@code after} timeout has
     * elapsed. This costs an extra write before the actions, and no other instance can change the state until that time
     * has elapsed. An instance that was merely slow also undoes its actions, so both the recovery and the rollbacks
     * must first check whether there is anything to undo.
     */
    public TransitionBuilder<S, E> recover(Duration after, Work<S, E> work) {
        Bounds.requirePositive("The recovery timeout", after);
        recovery = new Recovery<>(after, Objects.requireNonNull(work, "work"));
        return this;
    }

    Transition<S, E> build(S to, boolean isInternal) {
        return new Transition<>(
                to,
                event,
                delay,
                List.copyOf(conditions),
                List.copyOf(actions),
                timeout,
                isRepeatable || actions.isEmpty(),
                recovery,
                isInternal);
    }
}
