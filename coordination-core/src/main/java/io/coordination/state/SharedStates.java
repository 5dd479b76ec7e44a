package io.coordination.state;

import io.coordination.lock.Lease;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@link AtomicStateManager}s of things whose state several instances change. The first instance that writes a change wins. The actions of the
 * others are undone, and their result is {@link TransitionStatus#CONFLICT}. Without actions, or with repeatable ones, a request is tried again from
 * the new state.
 *
 * <p>{@link AtomicStateManager#state()} is the state after the latest request of this instance. Other instances do not hear of a change: send them a
 * message if they need to.
 *
 * <p>If the store fails in a transaction of the caller, its exception is thrown, and the actions are undone. Roll back, and run the whole again.
 *
 * <p>Threads: any. Blocking: as the store does.
 */
public final class SharedStates {

    private static final int MOST_OTHERS = 100;

    private final StateManagers managers;
    private final SharedStateStore store;

    /** Definitions of other instances that were reported. */
    private final Set<String> others = ConcurrentHashMap.newKeySet();

    public SharedStates(StateManagers managers, SharedStateStore store) {
        this.managers = managers;
        this.store = store;
    }

    /**
     * The thing with this key, which is the same in all instances. It is in its initial state if nothing is stored.
     *
     * @throws SharedStateException if the store does not answer, or has a state that the definition lacks
     * @throws InvalidDefinitionException if other instances could not tell its states apart
     */
    public <S, E> AtomicStateManager<S, E> of(StateDefinition<S, E> definition, String key) {
        return machine(definition, key, null);
    }

    /**
     * As {@link #of(StateDefinition, String)}, for a holder of the lock that belongs to it: a change is refused as {@link TransitionStatus#FENCED} if
     * a later holder has made one, or the lease is lost.
     */
    public <S, E> AtomicStateManager<S, E> of(StateDefinition<S, E> definition, String key, Lease lease) {
        return machine(definition, key, Objects.requireNonNull(lease, "lease"));
    }

    private <S, E> AtomicStateManager<S, E> machine(
            StateDefinition<S, E> definition, String key, @Nullable Lease lease) {
        List<String> problems = definition.stored().problems();
        if (!problems.isEmpty()) {
            throw new InvalidDefinitionException(definition.name(), problems);
        }
        SharedState<S, E> shared = new SharedState<>(this::isNews, store, definition, definition.name(), key, lease);
        return new StateMachine<>(shared.name(), definition, managers.settings, shared.load(), shared);
    }

    /** Whether it was not reported yet that this definition is in use elsewhere. */
    private boolean isNews(String definition) {
        return others.size() < MOST_OTHERS && others.add(definition);
    }
}
