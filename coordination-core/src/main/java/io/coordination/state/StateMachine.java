package io.coordination.state;

import io.coordination.runtime.InterruptibleThread;
import io.coordination.state.internal.RequestFuture;
import io.coordination.state.internal.SharedEntity;
import io.coordination.state.internal.Turn;
import io.coordination.state.internal.TurnQueue;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A handle of one entity. A thread evaluates guards, runs actions and changes the state only in its turn. */
final class StateMachine<S, E> implements AtomicStateManager<S, E> {

    /** The maximum number of attempts at a request when other instances keep changing the shared state. */
    private static final int MAX_ATTEMPTS = 4;

    private static final Set<TransitionStatus> REFUSALS =
            Set.of(TransitionStatus.NOT_PERMITTED, TransitionStatus.GUARD_REJECTED, TransitionStatus.UNCHANGED);

    private final String name;
    private final StateDefinition<S, E> definition;
    private final MachineSettings settings;

    /** Null if no other instance changes the state. */
    private final @Nullable SharedState<S, E> shared;

    private final TurnQueue turns;

    /** Guards the fields of this handle, because a caller of a shared state may stop waiting for its turn. */
    private final ReentrantLock lock = new ReentrantLock();

    private volatile VersionedState<S> current;
    private final List<StateListener<S>> listeners = new CopyOnWriteArrayList<>();

    /** The most recent requests. Guarded by itself. */
    private final Deque<TransitionRecord<S>> history = new ArrayDeque<>(1);

    private long requestCount;

    StateMachine(
            String name,
            StateDefinition<S, E> definition,
            MachineSettings settings,
            VersionedState<S> current,
            @Nullable SharedState<S, E> shared) {
        this.name = Objects.requireNonNull(name, "name");
        this.definition = definition;
        this.settings = settings;
        this.current = current;
        this.shared = shared;
        this.turns = shared == null ? new TurnQueue() : shared.entity;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public StateDefinition<S, E> definition() {
        return definition;
    }

    @Override
    public S state() {
        return current.state();
    }

    @Override
    public long version() {
        return current.version();
    }

    @Override
    public int waiting() {
        return turns.waiting();
    }

    @Override
    public boolean canFire(E event) {
        try {
            return chooseTransition(new TransitionRequest<>(event, null, null), state()) != null;
        } catch (Exception | Error failure) {
            return false;
        }
    }

    @Override
    public List<TransitionRecord<S>> history() {
        synchronized (history) {
            return List.copyOf(history);
        }
    }

    @Override
    public Subscription watch(StateListener<S> listener) {
        // The lock identifies this handle without keeping it in memory
        Runnable unshare =
                shared == null ? () -> {} : shared.watchers.add(entity(), lock, definition.states(), listener);
        listeners.add(listener);
        return () -> {
            unshare.run();
            listeners.remove(listener);
        };
    }

    private SharedEntity.Id entity() {
        return settings.entityId(definition, key());
    }

    @Override
    public String toString() {
        VersionedState<S> latest = current;
        return name + " is " + latest.state() + ", version " + latest.version();
    }

    // ---- requests

    @Override
    public TransitionResult<S> fire(E event) throws InterruptedException {
        return run(new TransitionRequest<>(event, null, null));
    }

    @Override
    public TransitionResult<S> transitionTo(S state) throws InterruptedException {
        return run(new TransitionRequest<>(null, state, null));
    }

    @Override
    public CompletableFuture<TransitionResult<S>> fireAsync(E event) {
        return runAsync(event, null);
    }

    @Override
    public CompletableFuture<TransitionResult<S>> transitionToAsync(S state) {
        return runAsync(null, state);
    }

    /** Runs the transition of a timeout, only from the present version of the state. */
    TransitionResult<S> timeOut(Duration after, Turn turn) {
        return run(new TransitionRequest<>(after), turn);
    }

    private CompletableFuture<TransitionResult<S>> runAsync(@Nullable E event, @Nullable S state) {
        CompletableFuture<TransitionResult<S>> result = new RequestFuture<>(turns);
        TransitionRequest<S, E> request = new TransitionRequest<>(event, state, result);
        if (!tryDefer(request)) {
            settings.runOnWorker(() -> result.complete(run(request)), result::completeExceptionally);
        }
        return result;
    }

    private TransitionResult<S> run(TransitionRequest<S, E> request) throws InterruptedException {
        if (tryDefer(request)) {
            return result(TransitionStatus.DEFERRED, null, null);
        }
        try (Turn turn = settings.takeTurn(turns)) {
            return turn == null ? result(TransitionStatus.REJECTED, null, null) : run(request, turn);
        }
    }

    private TransitionResult<S> run(TransitionRequest<S, E> request, Turn turn) {
        if (settings.closed().get()) {
            return result(TransitionStatus.REJECTED, null, null);
        }
        TransitionResult<S> result = turn.call(() -> lockAndExecute(request, turn));
        // The deferred requests may have used other handles
        StoredState latest = turn.runDeferred() && shared != null ? shared.entity.latestWrite : null;
        S state = latest == null ? null : definition.stateNames.find(latest.state(), latest.transition());
        if (latest != null && state != null && latest.version() > current.version()) {
            current = new VersionedState<>(state, latest.version());
        }
        return result;
    }

    /** Returns false unless the calling thread is inside an action or a listener of the entity. */
    private boolean tryDefer(TransitionRequest<S, E> request) {
        Turn turn = turns.findRunning();
        if (turn != null) {
            turn.defer(new Turn.Deferred(
                    name,
                    request,
                    () -> runDeferred(request, turn),
                    () -> shared != null && shared.store.isInTransaction(),
                    cause -> reject(request, cause)));
        }
        return turn != null;
    }

    private void runDeferred(TransitionRequest<S, E> request, Turn turn) {
        boolean hasReceiver = request.hasReceiver();
        try {
            TransitionResult<S> result = lockAndExecute(request, turn);
            request.complete(result);
            if (!hasReceiver) {
                StateLog.deferredEnded(name, request, result);
            }
        } catch (RuntimeException failure) {
            request.fail(failure);
            throw failure;
        }
    }

    private void reject(TransitionRequest<S, E> request, @Nullable Throwable cause) {
        if (cause != null) {
            settings.observers().tell(observer -> observer.listenerFailed(this, cause));
        } else if (!request.hasReceiver()) {
            StateLog.dropped(name, request, null);
        }
        request.complete(result(TransitionStatus.REJECTED, null, cause));
    }

    private TransitionResult<S> lockAndExecute(TransitionRequest<S, E> request, Turn turn) {
        try {
            if (!lock.tryLock() && !lock.tryLock(settings.waitAtMost().toNanos(), TimeUnit.NANOSECONDS)) {
                return result(TransitionStatus.REJECTED, null, null);
            }
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
            return result(TransitionStatus.REJECTED, null, interrupted);
        }
        try {
            return execute(request, turn);
        } finally {
            lock.unlock();
        }
    }

    // ---- called while holding the lock

    private TransitionResult<S> execute(TransitionRequest<S, E> request, Turn turn) {
        if (shared != null && request.after == null) {
            current = shared.catchUp();
        }
        settings.observers().tell(observer -> observer.began(this));
        long startedAt = settings.time().micros();
        VersionedState<S> from;
        TransitionResult<S> result;
        String stamps;
        int attempts = 0;
        do {
            from = current;
            stamps = shared == null ? "" : shared.stamps();
            result = tryTransition(from, request, turn);
        } while (++attempts < MAX_ATTEMPTS && request.after == null && shouldRetry(request, result, stamps));
        onTransitionEnded(record(request, result, startedAt), from, turn);
        return result;
    }

    private TransitionRecord<S> record(TransitionRequest<S, E> request, TransitionResult<S> result, long startedAt) {
        TransitionRecord<S> transitionRecord =
                request.recordOutcome(++requestCount, result, startedAt, settings.time());
        synchronized (history) {
            history.add(transitionRecord);
            if (history.size() > settings.history()) {
                history.remove();
            }
        }
        settings.observers().tell(observer -> observer.ended(this, transitionRecord));
        for (Throwable failure : result.rollbackFailures()) {
            settings.observers().tell(observer -> observer.notUndone(this, transitionRecord, failure));
        }
        return transitionRecord;
    }

    private TransitionResult<S> tryTransition(VersionedState<S> from, TransitionRequest<S, E> request, Turn turn) {
        if (shared != null && shared.known.isRemoved) {
            shared.known.isRemoved = false;
            request.isRepeatable = false;
            return result(
                    TransitionStatus.CONFLICT, request.target, new SharedStateException(name + " has been removed."));
        }
        Transition<S, E> chosen;
        turn.isEvaluatingGuards = true;
        try {
            chosen = chooseTransition(request, from.state());
        } catch (Exception | Error failure) {
            // A failing guard has no result, so later guards are not evaluated.
            return result(TransitionStatus.GUARD_ERROR, request.target, failure);
        } finally {
            turn.isEvaluatingGuards = false;
        }
        if (chosen == null) {
            return createRejectedResult(request, from.state());
        }
        TransitionResult<S> result =
                new TransitionAttempt<>(this, settings, shared, request, from, chosen, key()).run(turn);
        if (result.status() == TransitionStatus.COMMITTED) {
            current = new VersionedState<>(chosen.to(), result.version());
        }
        return result;
    }

    private @Nullable Transition<S, E> chooseTransition(TransitionRequest<S, E> request, S from) throws Exception {
        return request.selectTransition(definition.transitionsFrom(from), name, key(), from, settings.time());
    }

    private TransitionResult<S> createRejectedResult(TransitionRequest<S, E> request, S from) {
        TransitionStatus withoutTransition = definition.ignoresRepeatedStates && from.equals(request.target)
                ? TransitionStatus.UNCHANGED
                : TransitionStatus.NOT_PERMITTED;
        return definition.transitionsFrom(from).stream()
                .filter(request::matches)
                .findFirst()
                .map(first -> result(TransitionStatus.GUARD_REJECTED, first.to(), null))
                .orElseGet(() -> result(withoutTransition, request.target, null));
    }

    /**
     * Notifies listeners of a change as soon as it is known to be committed. Reverts the change if the caller's
     * transaction is rolled back.
     */
    private void onTransitionEnded(TransitionRecord<S> transitionRecord, VersionedState<S> before, Turn turn) {
        VersionedState<S> latest = current;
        if (transitionRecord.status() == TransitionStatus.COMMITTED) {
            turn.keep(
                    shared == null ? callback -> callback.accept(true) : shared.store::afterTransaction,
                    () -> notifyListeners(transitionRecord, before.state(), latest.state()));
        }
        if (shared != null) {
            shared.store.afterTransaction(committed -> {
                // One transaction may have made several changes, and rolled some back to a savepoint
                if (committed ? current.version() < latest.version() : current.version() > before.version()) {
                    current = committed ? latest : before;
                }
            });
            shared.rethrowFailure();
        }
    }

    private void notifyListeners(TransitionRecord<S> transitionRecord, S before, S latest) {
        settings.observers().tell(observer -> observer.changed(this, transitionRecord));
        List<StateListener<S>> recipients = new ArrayList<>(listeners);
        if (shared != null) {
            recipients.addAll(shared.watchers.ofOtherHandles(entity(), lock));
        }
        for (StateListener<S> listener : recipients) {
            try {
                listener.onStateChange(before, latest);
            } catch (RuntimeException | Error failure) {
                settings.observers().tell(observer -> observer.listenerFailed(this, failure));
            }
        }
    }

    /** Whether another instance has changed the state, so that the request may succeed from the new state. */
    private boolean shouldRetry(TransitionRequest<S, E> request, TransitionResult<S> result, String stamps) {
        boolean isConflict = result.status() == TransitionStatus.CONFLICT;
        if (shared == null || !isConflict && !REFUSALS.contains(result.status())) {
            return false;
        }
        long version = current.version();
        try {
            current = shared.load();
        } catch (RuntimeException unavailable) {
            return false;
        }
        return shared.known.isRemoved
                || (isConflict
                        ? request.isRepeatable && !shared.stamps().equals(stamps)
                        : current.version() != version);
    }

    /** Returns the key of a shared state, or the name of a local state. */
    private String key() {
        return shared == null ? name : shared.key;
    }

    private TransitionResult<S> result(TransitionStatus status, @Nullable S to, @Nullable Throwable cause) {
        VersionedState<S> latest = current;
        return new TransitionResult<>(status, latest.state(), to, latest.version(), cause, List.of());
    }
}
