package io.coordination.state;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of one entity. Only the thread that holds the machine's lock evaluates guards, runs actions and changes the
 * state.
 */
final class StateMachine<S, E> implements AtomicStateManager<S, E> {

    /** The maximum number of transitions that may follow from one request. More are treated as a cycle. */
    private static final int MAX_CHAINED_TRANSITIONS = 100;

    /** The maximum number of attempts at a request when other instances keep changing the shared state. */
    private static final int MAX_ATTEMPTS = 4;

    private final String name;
    private final StateDefinition<S, E> definition;
    private final MachineSettings settings;

    /** Null if no other instance changes the state. */
    private final @Nullable SharedState<S, E> shared;

    /** A fair lock, so that requests are served in arrival order. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private final AtomicInteger waiting = new AtomicInteger();
    private volatile VersionedState<S> current;
    private volatile List<StateListener<S>> listeners = List.of();

    /** Created lazily, because there may be a very large number of machines. */
    private volatile @Nullable History<S> history;

    /**
     * Requests made by actions and listeners, which run after the current request. Guarded by the lock, as are the next
     * two fields.
     */
    private @Nullable Deque<TransitionRequest<S, E>> deferred;

    private long requestCount;

    /** True while guards are being evaluated, because guards must not request transitions. */
    private boolean isEvaluatingGuards;

    /** Whether a transaction that changed the state was rolled back, so that the store has a different state. */
    private volatile boolean isStale;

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
        return waiting.get();
    }

    @Override
    public boolean canFire(E event) {
        TransitionRequest<S, E> request = new TransitionRequest<>(event, null, null);
        try {
            return chooseTransition(request, state()) != null;
        } catch (Exception | Error failure) {
            return false;
        }
    }

    @Override
    public List<TransitionRecord<S>> history() {
        History<S> entries = history;
        return entries == null ? List.of() : entries.read();
    }

    @Override
    public Subscription watch(StateListener<S> listener) {
        // The lock identifies this handle without keeping it in memory
        Runnable unshare =
                shared == null ? () -> {} : shared.watchers.add(entity(), lock, definition.states(), listener);
        updateListeners(list -> list.add(listener));
        return () -> {
            unshare.run();
            updateListeners(list -> list.remove(listener));
        };
    }

    private SharedWatchers.Entity entity() {
        return new SharedWatchers.Entity(
                definition.name(), key(), settings.workContext().saveCaller().tenant());
    }

    private void updateListeners(Consumer<List<StateListener<S>>> change) {
        synchronized (this) {
            List<StateListener<S>> changed = new ArrayList<>(listeners);
            change.accept(changed);
            listeners = List.copyOf(changed);
        }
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
    TransitionResult<S> timeOut(Duration after) throws InterruptedException {
        return run(new TransitionRequest<>(after));
    }

    private CompletableFuture<TransitionResult<S>> runAsync(@Nullable E event, @Nullable S state) {
        CompletableFuture<TransitionResult<S>> result = new CompletableFuture<>();
        TransitionRequest<S, E> request = new TransitionRequest<>(event, state, result);
        if (lock.isHeldByCurrentThread()) {
            defer(request);
        } else {
            settings.runOnWorker(() -> result.complete(run(request)), result::completeExceptionally);
        }
        return result;
    }

    private TransitionResult<S> run(TransitionRequest<S, E> request) throws InterruptedException {
        if (lock.isHeldByCurrentThread()) {
            defer(request);
            return result(TransitionStatus.DEFERRED, null, null);
        }
        if (!acquireLock()) {
            return result(TransitionStatus.REJECTED, null, null);
        }
        try {
            if (settings.closed().get()) {
                return result(TransitionStatus.REJECTED, null, null);
            }
            TransitionResult<S> result = execute(request);
            runDeferred();
            return result;
        } finally {
            lock.unlock();
        }
    }

    private boolean acquireLock() throws InterruptedException {
        // Unlike the untimed tryLock(), the timed variant does not overtake waiting threads.
        if (lock.tryLock(0, TimeUnit.NANOSECONDS)) {
            return true;
        }
        try {
            return waiting.incrementAndGet() <= settings.maximumWaiting()
                    && lock.tryLock(settings.waitAtMost().toNanos(), TimeUnit.NANOSECONDS);
        } finally {
            waiting.decrementAndGet();
        }
    }

    private void defer(TransitionRequest<S, E> request) {
        if (isEvaluatingGuards) {
            throw new IllegalStateException("A guard of " + name + " requested " + request
                    + ". Guards must not change anything: make the request in an action.");
        }
        deferred = deferred == null ? new ArrayDeque<>() : deferred;
        deferred.add(request);
    }

    /** Runs the requests made by actions and listeners, ahead of any waiting threads. */
    private void runDeferred() {
        for (int chainedCount = 0; deferred != null && !deferred.isEmpty(); chainedCount++) {
            if (chainedCount == MAX_CHAINED_TRANSITIONS) {
                breakCycle(deferred);
                break;
            }
            TransitionRequest<S, E> next = deferred.remove();
            try {
                next.complete(execute(next));
            } catch (RuntimeException failure) {
                next.fail(failure);
                rejectDeferred(0);
                throw failure;
            }
        }
        deferred = null;
    }

    private void breakCycle(Deque<TransitionRequest<S, E>> remaining) {
        Throwable cycle = new IllegalStateException("In " + name + ", " + MAX_CHAINED_TRANSITIONS
                + " transitions have followed from one request, each requested by the previous transition."
                + " The next would be " + remaining.element() + ". This is treated as a cycle and stopped.");
        // The callback of a rejected request may add another request
        while (!remaining.isEmpty()) {
            remaining.remove().complete(result(TransitionStatus.REJECTED, null, cycle));
            settings.observers().tell(observer -> observer.listenerFailed(this, cycle));
        }
    }

    /** Rejects the deferred requests beyond the given count, because the actions that made them are being undone. */
    private void rejectDeferred(int retainedCount) {
        while (deferred != null && deferred.size() > retainedCount) {
            deferred.removeLast().complete(result(TransitionStatus.REJECTED, null, null));
        }
    }

    // ---- called while holding the lock

    private TransitionResult<S> execute(TransitionRequest<S, E> request) {
        if (shared != null && isStale) {
            refresh(shared);
        }
        settings.observers().tell(observer -> observer.began(this));
        long startedAt = settings.time().micros();
        int before = deferred == null ? 0 : deferred.size();
        VersionedState<S> from;
        TransitionResult<S> result;
        int attempts = 0;
        do {
            from = current;
            result = tryTransition(from, request);
        } while (++attempts < MAX_ATTEMPTS && request.after == null && shouldRetry(request, result));
        if (!result.isDone()) {
            rejectDeferred(before);
        }
        onTransitionEnded(record(request, result, startedAt), from, current);
        return result;
    }

    private TransitionRecord<S> record(TransitionRequest<S, E> request, TransitionResult<S> result, long startedAt) {
        TransitionRecord<S> transitionRecord =
                request.recordOutcome(++requestCount, result, startedAt, settings.time());
        addToHistory(transitionRecord);
        settings.observers().tell(observer -> observer.ended(this, transitionRecord));
        for (Throwable failure : result.rollbackFailures()) {
            settings.observers().tell(observer -> observer.notUndone(this, transitionRecord, failure));
        }
        return transitionRecord;
    }

    private TransitionResult<S> tryTransition(VersionedState<S> from, TransitionRequest<S, E> request) {
        Transition<S, E> chosen;
        isEvaluatingGuards = true;
        try {
            chosen = chooseTransition(request, from.state());
        } catch (Exception | Error failure) {
            // A failing guard has no result, so later guards are not evaluated.
            return result(TransitionStatus.GUARD_ERROR, request.target, failure);
        } finally {
            isEvaluatingGuards = false;
        }
        if (chosen == null) {
            return createRejectedResult(request, from.state());
        }
        boolean cannotFail = shared == null && chosen.actions().isEmpty() && !chosen.isInternal();
        TransitionResult<S> result = cannotFail
                ? new TransitionResult<>(
                        TransitionStatus.COMMITTED, from.state(), chosen.to(), from.version() + 1, null, List.of())
                : new TransitionAttempt<>(this, settings, shared, request, from).run(chosen, key());
        if (result.status() == TransitionStatus.COMMITTED) {
            current = new VersionedState<>(chosen.to(), result.version());
        }
        return result;
    }

    private @Nullable Transition<S, E> chooseTransition(TransitionRequest<S, E> request, S from) throws Exception {
        return request.selectTransition(definition.transitionsFrom(from), name, key(), from, settings.time());
    }

    private TransitionResult<S> createRejectedResult(TransitionRequest<S, E> request, S from) {
        TransitionStatus withoutTransition = definition.ignoresRepeatedStates() && from.equals(request.target)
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
    private void onTransitionEnded(
            TransitionRecord<S> transitionRecord, VersionedState<S> before, VersionedState<S> latest) {
        if (shared == null) {
            notifyListeners(transitionRecord, before, latest);
            return;
        }
        shared.afterTransaction(committed -> {
            if (committed) {
                notifyListeners(transitionRecord, before, latest);
            } else {
                isStale = true;
                // If one transaction made several changes, the first change is reverted first
                current = current.version() > before.version() ? before : current;
            }
        });
        shared.rethrowFailure();
    }

    private void notifyListeners(
            TransitionRecord<S> transitionRecord, VersionedState<S> before, VersionedState<S> latest) {
        if (transitionRecord.status() != TransitionStatus.COMMITTED) {
            return;
        }
        settings.observers().tell(observer -> observer.changed(this, transitionRecord));
        notifyEach(listeners, before, latest);
        if (shared != null && !shared.watchers.isEmpty()) {
            try {
                notifyEach(shared.watchers.ofOtherHandles(entity(), lock), before, latest);
            } catch (RuntimeException unknownTenant) {
                settings.observers().tell(observer -> observer.listenerFailed(this, unknownTenant));
            }
        }
    }

    private void notifyEach(List<StateListener<S>> recipients, VersionedState<S> before, VersionedState<S> latest) {
        for (StateListener<S> listener : recipients) {
            try {
                listener.onStateChange(before.state(), latest.state());
            } catch (RuntimeException | Error failure) {
                settings.observers().tell(observer -> observer.listenerFailed(this, failure));
            }
        }
    }

    /** Whether another instance has changed the state, so that the request may succeed from the new state. */
    private boolean shouldRetry(TransitionRequest<S, E> request, TransitionResult<S> result) {
        return switch (result.status()) {
            case NOT_PERMITTED, GUARD_REJECTED, UNCHANGED -> hasChangedElsewhere();
            case CONFLICT -> hasChangedElsewhere() && request.isRepeatable;
            default -> false;
        };
    }

    private boolean hasChangedElsewhere() {
        long previousVersion = current.version();
        try {
            if (shared != null) {
                current = shared.load();
            }
        } catch (RuntimeException unavailable) {
            return false;
        }
        return previousVersion != current.version();
    }

    private void refresh(SharedState<S, E> source) {
        // Reset the flag first, because another transaction may be rolled back during the load
        isStale = false;
        try {
            current = source.load();
        } catch (RuntimeException unavailable) {
            isStale = true;
            throw unavailable;
        }
    }

    private void addToHistory(TransitionRecord<S> transitionRecord) {
        if (settings.history() == 0) {
            return;
        }
        History<S> entries = history;
        if (entries == null) {
            history = entries = new History<>(settings.history());
        }
        entries.add(transitionRecord);
    }

    /** Returns the key of a shared state, or the name of a local state. */
    private String key() {
        return shared == null ? name : shared.key();
    }

    private TransitionResult<S> result(TransitionStatus status, @Nullable S to, @Nullable Throwable cause) {
        VersionedState<S> latest = current;
        return new TransitionResult<>(status, latest.state(), to, latest.version(), cause, List.of());
    }
}
