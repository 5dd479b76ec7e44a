package io.coordination.state;

import io.coordination.Internal;
import io.coordination.lock.Lease;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.state.internal.SharedEntity;
import io.coordination.state.internal.Stamps;
import io.coordination.state.internal.StateTimeout;
import io.coordination.state.internal.StateTimers;
import io.coordination.state.internal.Turn;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Creates {@link AtomicStateManager}s for entities whose state is modified by several instances. The first instance to
 * write a change wins. The actions of the other instances are undone, and their result is
 * {@link TransitionStatus#CONFLICT}. A request with no actions, or only repeatable actions, is retried from the new
 * state.
 *
 * <p>{@link AtomicStateManager#state()} is the state after this handle's latest request. All handles of an entity on
 * this instance take turns, and defer the requests of actions and listeners. Other instances are not notified
 * of a change; send them a message if they need to know.
 *
 * <p>If the store fails in the caller's transaction, its exception is thrown and the actions are undone. Roll back and
 * retry the whole transaction.
 *
 * <p>Each state needs a unique name. That is the first of these that exists: the name of an enum constant, the name and
 * components of a record, the result of an overridden {@code toString}, or the name of a static field of its own class
 * that holds it. An initial state is stored only if it has a timeout. Without Spring Boot, give
 * {@code SpringTransactions} to {@link StateManagers.Builder#transactions}, and add the listener
 * {@code EndedTransactions} to the transaction manager.
 *
 * <p>Thread-safe. Methods block if the store blocks.
 */
public final class SharedStates {

    private static final int MAX_START_ATTEMPTS = 3;

    private final StateManagers managers;
    private final SharedStateStore store;
    private final StateTimers.Factory timers;
    private final Map<String, StateTimeouts<?, ?>> timeoutsByName = new ConcurrentHashMap<>();
    private final SharedWatchers watchers = new SharedWatchers();
    private final SharedEntity.Registry entities = new SharedEntity.Registry();

    /** The definitions of other instances that have already been reported. */
    private final WarningLimit warnings = new WarningLimit();

    public SharedStates(StateManagers managers, SharedStateStore store) {
        this(managers, store, (name, definition, handler) -> {
            throw new IllegalStateException("The timeouts of \"" + name
                    + "\" need the bean SharedStates of the starter. Use that instead of your own.");
        });
    }

    /**
     * Creates shared states that support timeouts.
     *
     * @hidden
     */
    @Internal
    public SharedStates(StateManagers managers, SharedStateStore store, StateTimers.Factory timers) {
        this.managers = managers;
        this.timers = timers;
        this.store = store;
    }

    /**
     * Returns the manager for the entity with the given key, which identifies it on all instances. The entity is in its
     * initial state if nothing is stored.
     *
     * @throws SharedStateException if the store does not respond or contains a state that is not in the definition, or
     *     if the entity is in an initial state with a timeout and has not been {@linkplain #start started}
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

    /**
     * Like {@link #of(StateDefinition, String)}, but first starts the {@linkplain TransitionBuilder#after timeouts} of
     * the entity's state, unless they have been started. That is necessary for an initial state, and for a state that
     * was entered before the definition had its timeouts.
     */
    public <S, E> AtomicStateManager<S, E> start(StateDefinition<S, E> definition, String key) {
        SharedState<S, E> shared = createState(definition, key, null);
        for (int attempt = 1; ; attempt++) {
            StateMachine<S, E> machine = load(definition, shared);
            boolean isStarted = Stamps.hasBegun(shared.known.state)
                    && shared.known.state.definition().equals(definition.digest);
            WriteOutcome outcome =
                    isStarted || definition.timeoutsIn(machine.state()).isEmpty()
                            ? WriteOutcome.WRITTEN
                            : shared.start();
            if (outcome.isWritten()) {
                return machine;
            }
            if (outcome.cause() != null) {
                throw new SharedStateException(
                        shared.name() + " may not have been started. Start it again.", outcome.cause());
            }
            if (attempt == MAX_START_ATTEMPTS) {
                throw new SharedStateException(shared.name()
                        + " cannot be started, because another transaction has changed it. Repeat this transaction.");
            }
        }
    }

    /**
     * Deletes the stored state of an entity and its timeouts, in the caller's transaction if the store joins it. Does
     * nothing if no state is stored. A handle that knew the entity gets {@link TransitionStatus#CONFLICT} once, and the
     * key then stands for a new entity. A call from an action or a listener of the entity is deferred.
     *
     * @throws SharedStateException if the store does not respond, the wait for the turn ends, or another instance has
     *     begun a transition that has a {@linkplain TransitionBuilder#recover recovery}
     */
    public <S, E> void remove(StateDefinition<S, E> definition, String key) {
        SharedState<S, E> shared = createState(definition, key, null);
        Turn running = shared.entity.findRunning();
        if (running != null) {
            running.defer(new Turn.Deferred(
                    shared.name(),
                    "its removal",
                    () -> remove(shared, running),
                    shared.store::isInTransaction,
                    cause -> StateLog.dropped(shared.name(), "its removal", cause)));
            return;
        }
        try (Turn turn = takeTurn(shared)) {
            remove(shared, turn);
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
            throw new SharedStateException(
                    shared.name() + " is not removed, because the thread was interrupted.", interrupted);
        }
    }

    private static void remove(SharedState<?, ?> shared, Turn turn) {
        shared.remove();
        turn.keep(shared.store::afterTransaction, () -> {});
    }

    private Turn takeTurn(SharedState<?, ?> shared) throws InterruptedException {
        Turn turn = managers.settings.takeTurn(shared.entity);
        if (turn == null) {
            throw new SharedStateException(shared.name()
                    + " is busy: too many requests were waiting, or the wait timed out. Try again later.");
        }
        return turn;
    }

    private <S, E> AtomicStateManager<S, E> createMachine(
            StateDefinition<S, E> definition, String key, @Nullable Lease lease) {
        SharedState<S, E> shared = createState(definition, key, lease);
        StateMachine<S, E> machine = load(definition, shared);
        if (definition.hasTimeouts()
                && !Stamps.hasBegun(shared.known.state)
                && !definition.timeoutsIn(machine.state()).isEmpty()) {
            throw new SharedStateException(
                    shared.name()
                            + " has not been started, so the timeout of its initial state would never happen. Call SharedStates.start when you create it.");
        }
        return machine;
    }

    private <S, E> SharedState<S, E> createState(StateDefinition<S, E> definition, String key, @Nullable Lease lease) {
        List<String> problems = definition.stateNames.problems();
        if (!problems.isEmpty()) {
            throw new InvalidDefinitionException(definition.name(), problems);
        }
        registerTimeouts(definition);
        SharedEntity.Id id = managers.settings.entityId(definition, key);
        return new SharedState<>(warnings, watchers, entities, id, store, definition, lease, timeoutsOf(definition));
    }

    private <S, E> StateMachine<S, E> load(StateDefinition<S, E> definition, SharedState<S, E> shared) {
        return new StateMachine<>(shared.name(), definition, managers.settings, shared.load(), shared);
    }

    /**
     * Lets this instance run the timeouts of a definition, if it has any. Idempotent.
     *
     * @hidden
     */
    @Internal
    public <S, E> void registerTimeouts(StateDefinition<S, E> definition) {
        if (!definition.hasTimeouts() || timeoutsOf(definition) != null) {
            return;
        }
        synchronized (timeoutsByName) {
            if (timeoutsOf(definition) == null) {
                StateTimers created =
                        timers.create(definition.name(), definition, timeout -> onTimeout(definition, timeout));
                timeoutsByName.put(definition.name(), new StateTimeouts<>(definition, created));
            }
        }
    }

    @SuppressWarnings("unchecked") // the definition is the same
    private <S, E> @Nullable StateTimeouts<S, E> timeoutsOf(StateDefinition<S, E> definition) {
        StateTimeouts<?, ?> timeouts = timeoutsByName.get(definition.name());
        if (timeouts != null && !timeouts.definition().equals(definition)) {
            throw new InvalidDefinitionException(
                    definition.name(),
                    List.of("a bean with timeouts has the same name. Use that bean, or choose another name."));
        }
        return (StateTimeouts<S, E>) timeouts;
    }

    /** Runs in the transaction of a listener, which is rolled back and repeated after an exception. */
    private <S, E> void onTimeout(StateDefinition<S, E> definition, StateTimeout timeout) throws InterruptedException {
        StateTimeouts<S, E> timeouts = Objects.requireNonNull(timeoutsOf(definition));
        SharedState<S, E> shared = createState(definition, timeout.key(), null);
        try (Turn turn = takeTurn(shared)) {
            StateMachine<S, E> machine = load(definition, shared);
            StoredState stay = shared.known.state;
            if (timeouts.isObsolete(timeout, stay, shared.entity.id.tenant())) {
                return;
            }
            boolean isLocked = false;
            for (Duration duration : timeouts.dueDurations(timeout, stay)) {
                TransitionResult<S> result = machine.timeOut(duration, turn);
                if (result.status() != TransitionStatus.GUARD_REJECTED) {
                    isLocked = result.orThrow().isDone();
                    StoredState latest = shared.entity.latestWrite;
                    if (latest == null || !latest.transition().equals(stay.transition())) {
                        return;
                    }
                }
            }
            // Further timers must not be set if the state was left meanwhile
            if (!isLocked && !shared.lockUnchanged().isWritten()) {
                shared.rethrowFailure();
                throw new SharedStateException(
                        shared.name() + " has changed during its timeout, which is rolled back.");
            }
            timeouts.onStayed(timeout, stay);
        }
    }
}
