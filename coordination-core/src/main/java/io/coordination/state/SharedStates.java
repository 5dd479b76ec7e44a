package io.coordination.state;

import io.coordination.lock.Lease;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Creates {@link AtomicStateManager}s for entities whose state is modified by several instances. The first instance to
 * write a change wins. The actions of the other instances are undone, and their result is
 * {@link TransitionStatus#CONFLICT}. A request with no actions, or only repeatable actions, is retried from the new
 * state.
 *
 * <p>{@link AtomicStateManager#state()} is the state after this instance's latest request. Other instances are not
 * notified of a change; send them a message if they need to know.
 *
 * <p>If the store fails in the caller's transaction, its exception is thrown and the actions are undone. Roll back and
 * retry the whole transaction.
 *
 * <p>Thread-safe. Methods block if the store blocks.
 */
public final class SharedStates {

    private static final int MAX_REPORTED_DEFINITIONS = 100;

    private final StateManagers managers;
    private final SharedStateStore store;

    /** The definitions of other instances that have already been reported. */
    private final Set<String> reportedDefinitions = ConcurrentHashMap.newKeySet();

    public SharedStates(StateManagers managers, SharedStateStore store) {
        this.managers = managers;
        this.store = store;
    }

    /**
     * Returns the manager for the entity with the given key, which identifies it on all instances. The entity is in its
     * initial state if nothing is stored.
     *
     * @throws SharedStateException if the store does not respond or contains a state that is not in the definition
     * @throws InvalidDefinitionException if other instances could not distinguish the definition's states
     */
    public <S, E> AtomicStateManager<S, E> of(StateDefinition<S, E> definition, String key) {
        return createMachine(definition, key, null);
    }

    /**
     * Like {@link #of(StateDefinition, String)}, for the holder of the entity's lock. A change is rejected as
     * {@link TransitionStatus#FENCED} if a later holder has made a change or the lease is lost.
     */
    public <S, E> AtomicStateManager<S, E> of(StateDefinition<S, E> definition, String key, Lease lease) {
        return createMachine(definition, key, Objects.requireNonNull(lease, "lease"));
    }

    private <S, E> AtomicStateManager<S, E> createMachine(
            StateDefinition<S, E> definition, String key, @Nullable Lease lease) {
        List<String> problems = definition.stateNames().problems();
        if (!problems.isEmpty()) {
            throw new InvalidDefinitionException(definition.name(), problems);
        }
        SharedState<S, E> shared =
                new SharedState<>(this::shouldReport, store, definition, definition.name(), key, lease);
        return new StateMachine<>(shared.name(), definition, managers.settings, shared.load(), shared);
    }

    /** Whether the use of this definition by another instance has not been reported yet. */
    private boolean shouldReport(String definition) {
        return reportedDefinitions.size() < MAX_REPORTED_DEFINITIONS && reportedDefinitions.add(definition);
    }
}
