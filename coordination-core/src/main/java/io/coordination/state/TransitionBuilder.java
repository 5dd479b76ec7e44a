package io.coordination.state;

import io.coordination.state.Transition.Action;
import io.coordination.state.Transition.Condition;
import io.coordination.state.Transition.Recovery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds one transition. */
public final class TransitionBuilder<S, E> {

    private @Nullable E event;
    private final List<Condition<S, E>> conditions = new ArrayList<>();
    private final List<Action<S, E>> actions = new ArrayList<>();
    private @Nullable Duration timeout;
    private boolean isRepeatable;
    private @Nullable Recovery<S, E> recovery;

    TransitionBuilder() {}

    /** A condition of a transition. It changes nothing, and may be asked at any time. An exception is an error, and not a no. */
    @FunctionalInterface
    public interface Guard<S, E> {
        /** Returns whether the condition is true. If it throws, the transition fails. */
        boolean allows(TransitionContext<S, E> context) throws Exception;
    }

    /** Does something, or undoes it. */
    @FunctionalInterface
    public interface Work<S, E> {
        /** Does the work. If it throws, the actions before it are undone. */
        void run(TransitionContext<S, E> context) throws Exception;
    }

    /** The event that leads to this transition. Without one, a request names the target state. */
    public TransitionBuilder<S, E> on(E value) {
        event = Objects.requireNonNull(value, "event");
        return this;
    }

    /** Adds a condition. The name says for people what has to be true. */
    public TransitionBuilder<S, E> when(String name, Guard<S, E> guard) {
        conditions.add(new Condition<>(Objects.requireNonNull(name, "name"), Objects.requireNonNull(guard, "guard")));
        return this;
    }

    /** Adds an action, which runs before the state changes. If it throws, the state stays, and the actions before it are undone. */
    public TransitionBuilder<S, E> then(String name, Work<S, E> work) {
        actions.add(new Action<>(Objects.requireNonNull(name, "name"), Objects.requireNonNull(work, "work"), null));
        return this;
    }

    /** Adds an action, and its rollback, which runs if a later action fails or the time is up. */
    public TransitionBuilder<S, E> then(String name, Work<S, E> work, Work<S, E> rollback) {
        actions.add(new Action<>(
                Objects.requireNonNull(name, "name"),
                Objects.requireNonNull(work, "work"),
                Objects.requireNonNull(rollback, "rollback")));
        return this;
    }

    /** How long all actions may take together; more than zero. Then they are interrupted, and undone. */
    public TransitionBuilder<S, E> within(Duration value) {
        if (Objects.requireNonNull(value, "timeout").isNegative() || value.isZero()) {
            throw new IllegalArgumentException("A transition takes longer than zero, but was to take " + value + ".");
        }
        timeout = value;
        return this;
    }

    /** For a {@linkplain SharedStates shared} state: if another instance was first, the actions may run again after their rollback. */
    public TransitionBuilder<S, E> repeatable() {
        isRepeatable = true;
        return this;
    }

    /**
     * For a {@linkplain SharedStates shared} state: undoes the actions of an instance that has died within {@code after}, before the state changed.
     * The next request runs this. It costs a write before the actions, and until the time is up no other instance changes the state. An instance that
     * was only slow undoes its actions as well, so both check first whether there is anything to undo.
     */
    public TransitionBuilder<S, E> recover(Duration after, Work<S, E> work) {
        if (Objects.requireNonNull(after, "after").isNegative() || after.isZero()) {
            throw new IllegalArgumentException("The time limit of actions must be above zero, but is " + after + ".");
        }
        recovery = new Recovery<>(after, Objects.requireNonNull(work, "work"));
        return this;
    }

    Transition<S, E> build(S to, boolean isInternal) {
        return new Transition<>(
                to,
                event,
                List.copyOf(conditions),
                List.copyOf(actions),
                timeout,
                isRepeatable || actions.isEmpty(),
                recovery,
                isInternal);
    }
}
