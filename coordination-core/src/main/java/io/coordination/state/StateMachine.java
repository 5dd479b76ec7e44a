package io.coordination.state;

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
 * The state of one entity. Only the thread that holds the turn evaluates guards, runs actions and changes the state.
 */
final class StateMachine<S, E> implements AtomicStateManager<S, E> {

    /** The maximum number of transitions that may follow from one request. More are treated as a cycle. */
    private static final int MOST_WITHIN = 100;

    /**
     * The maximum number of states from which a request for a shared state is tried before it yields to the other
     * instances.
     */
    private static final int MOST_ATTEMPTS = 4;

    private final String name;
    private final StateDefinition<S, E> definition;
    private final MachineSettings settings;

    /** Null if no other instance changes the state. */
    private final @Nullable SharedState<S, E> shared;

    /** A fair lock, so that requests are served in arrival order. */
    private final ReentrantLock turn = new ReentrantLock(true);

    private final AtomicInteger waiting = new AtomicInteger();
    private volatile Present<S> present;
    private volatile List<StateListener<S>> listeners = List.of();

    /** Created lazily, because there may be a very large number of machines. */
    private volatile @Nullable History<S> history;

    /**
     * Requests made by actions and listeners, which run after the current request. Guarded by the turn, as are the next
     * two fields.
     */
    private @Nullable Deque<TransitionRequest<S, E>> within;

    private long number;

    /** True while guards are being evaluated, because guards must not request transitions. */
    private boolean isAsking;

    /** Whether a transaction that changed the state was rolled back, so that the store has a different state. */
    private volatile boolean isStale;

    StateMachine(
            String name,
            StateDefinition<S, E> definition,
            MachineSettings settings,
            Present<S> present,
            @Nullable SharedState<S, E> shared) {
        this.name = Objects.requireNonNull(name, "name");
        this.definition = definition;
        this.settings = settings;
        this.present = present;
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
        return present.state();
    }

    @Override
    public long version() {
        return present.version();
    }

    @Override
    public int waiting() {
        return waiting.get();
    }

    @Override
    public boolean canFire(E event) {
        TransitionRequest<S, E> request = new TransitionRequest<>(event, null, null);
        try {
            return choose(request, state()) != null;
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
        changeListeners(all -> all.add(listener));
        return () -> changeListeners(all -> all.remove(listener));
    }

    private void changeListeners(Consumer<List<StateListener<S>>> change) {
        synchronized (this) {
            List<StateListener<S>> changed = new ArrayList<>(listeners);
            change.accept(changed);
            listeners = List.copyOf(changed);
        }
    }

    @Override
    public String toString() {
        Present<S> now = present;
        return name + " is " + now.state() + ", version " + now.version();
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

    private CompletableFuture<TransitionResult<S>> runAsync(@Nullable E event, @Nullable S state) {
        CompletableFuture<TransitionResult<S>> result = new CompletableFuture<>();
        TransitionRequest<S, E> request = new TransitionRequest<>(event, state, result);
        if (turn.isHeldByCurrentThread()) {
            defer(request);
        } else {
            settings.workers().execute(() -> {
                try {
                    result.complete(run(request));
                } catch (InterruptedException | RuntimeException | Error failure) {
                    result.completeExceptionally(failure);
                }
            });
        }
        return result;
    }

    private TransitionResult<S> run(TransitionRequest<S, E> request) throws InterruptedException {
        if (turn.isHeldByCurrentThread()) {
            defer(request);
            return result(TransitionStatus.DEFERRED, null, null);
        }
        if (!awaitTurn()) {
            return result(TransitionStatus.REJECTED, null, null);
        }
        try {
            if (settings.closed().get()) {
                return result(TransitionStatus.REJECTED, null, null);
            }
            TransitionResult<S> result = attempt(request);
            followUp();
            return result;
        } finally {
            turn.unlock();
        }
    }

    private boolean awaitTurn() throws InterruptedException {
        // Unlike the untimed tryLock(), the timed variant does not overtake waiting threads.
        if (turn.tryLock(0, TimeUnit.NANOSECONDS)) {
            return true;
        }
        try {
            return waiting.incrementAndGet() <= settings.mostWaiting()
                    && turn.tryLock(settings.waitAtMost().toNanos(), TimeUnit.NANOSECONDS);
        } finally {
            waiting.decrementAndGet();
        }
    }

    private void defer(TransitionRequest<S, E> request) {
        if (isAsking) {
            throw new IllegalStateException("A guard of " + name + " requested " + request + ". Guards must not change anything: make the request in an action.");
        }
        within = within == null ? new ArrayDeque<>() : within;
        within.add(request);
    }

    /** Runs the requests made by actions and listeners, ahead of any waiting threads. */
    private void followUp() {
        for (int done = 0; within != null && !within.isEmpty(); done++) {
            if (done == MOST_WITHIN) {
                endCircle(within);
                break;
            }
            TransitionRequest<S, E> next = within.remove();
            try {
                next.complete(attempt(next));
            } catch (RuntimeException failure) {
                next.fail(failure);
                rejectWithin(0);
                throw failure;
            }
        }
        within = null;
    }

    private void endCircle(Deque<TransitionRequest<S, E>> open) {
        Throwable circle = new IllegalStateException("In " + name + ", " + MOST_WITHIN + " transitions have followed from one request, each requested by the previous transition." + " The next would be " + open.element() + ". This is treated as a cycle and stopped.");
        // The callback of a rejected request may add another request
        while (!open.isEmpty()) {
            open.remove().complete(result(TransitionStatus.REJECTED, null, circle));
            settings.observers().tell(observer -> observer.listenerFailed(this, circle));
        }
    }

    /** Rejects the deferred requests beyond the given count, because the actions that made them are being undone. */
    private void rejectWithin(int before) {
        while (within != null && within.size() > before) {
            within.removeLast().complete(result(TransitionStatus.REJECTED, null, null));
        }
    }

    // ---- while holding the turn

    private TransitionResult<S> attempt(TransitionRequest<S, E> request) {
        if (shared != null && isStale) {
            refresh(shared);
        }
        settings.observers().tell(observer -> observer.began(this));
        long begun = settings.time().micros();
        int before = within == null ? 0 : within.size();
        Present<S> from;
        TransitionResult<S> result;
        int attempts = 0;
        do {
            from = present;
            result = tryFrom(from, request);
        } while (++attempts < MOST_ATTEMPTS && isWorthAnother(request, result));
        if (!result.isDone()) {
            rejectWithin(before);
        }
        settle(record(request, result, begun), from, present);
        return result;
    }

    private TransitionRecord<S> record(TransitionRequest<S, E> request, TransitionResult<S> result, long begun) {
        TransitionRecord<S> entry = request.end(++number, result, begun, settings.time());
        remember(entry);
        settings.observers().tell(observer -> observer.ended(this, entry));
        for (Throwable failure : result.rollbackFailures()) {
            settings.observers().tell(observer -> observer.notUndone(this, entry, failure));
        }
        return entry;
    }

    private TransitionResult<S> tryFrom(Present<S> from, TransitionRequest<S, E> request) {
        Transition<S, E> chosen;
        isAsking = true;
        try {
            chosen = choose(request, from.state());
        } catch (Exception | Error failure) {
            // A failing guard has no result, so later guards are not evaluated.
            return result(TransitionStatus.GUARD_ERROR, request.target, failure);
        } finally {
            isAsking = false;
        }
        if (chosen == null) {
            return refusal(request, from.state());
        }
        boolean cannotFail = shared == null && chosen.actions().isEmpty() && !chosen.isInternal();
        TransitionResult<S> result = cannotFail
                ? new TransitionResult<>(
                        TransitionStatus.COMMITTED, from.state(), chosen.to(), from.version() + 1, null, List.of())
                : new TransitionAttempt<>(this, settings, shared, request, from).run(chosen, key());
        if (result.status() == TransitionStatus.COMMITTED) {
            present = new Present<>(chosen.to(), result.version());
        }
        return result;
    }

    private @Nullable Transition<S, E> choose(TransitionRequest<S, E> request, S from) throws Exception {
        return request.choose(definition.from(from), name, key(), from, settings.time());
    }

    private TransitionResult<S> refusal(TransitionRequest<S, E> request, S from) {
        return definition.from(from).stream()
                .filter(request::isFor)
                .findFirst()
                .map(first -> result(TransitionStatus.GUARD_REJECTED, first.to(), null))
                .orElseGet(() -> result(TransitionStatus.NOT_PERMITTED, request.target, null));
    }

    /**
     * Announces a change as soon as it is known to be committed. Reverts it if the caller's transaction is rolled back.
     */
    private void settle(TransitionRecord<S> entry, Present<S> before, Present<S> now) {
        if (shared == null) {
            announce(entry, before, now);
            return;
        }
        shared.afterTransaction(stays -> {
            if (stays) {
                announce(entry, before, now);
            } else {
                isStale = true;
                // If one transaction made several changes, the first change is reverted first
                present = present.version() > before.version() ? before : present;
            }
        });
        shared.throwFailure();
    }

    private void announce(TransitionRecord<S> entry, Present<S> before, Present<S> now) {
        if (entry.status() != TransitionStatus.COMMITTED) {
            return;
        }
        settings.observers().tell(observer -> observer.changed(this, entry));
        for (StateListener<S> listener : listeners) {
            try {
                listener.onStateChange(before.state(), now.state());
            } catch (RuntimeException | Error failure) {
                settings.observers().tell(observer -> observer.listenerFailed(this, failure));
            }
        }
    }

    /** Whether another instance has changed the state, so that the request may succeed from the new state. */
    private boolean isWorthAnother(TransitionRequest<S, E> request, TransitionResult<S> result) {
        return switch (result.status()) {
            case NOT_PERMITTED, GUARD_REJECTED -> hasChangedElsewhere();
            case CONFLICT -> hasChangedElsewhere() && request.isRepeatable;
            default -> false;
        };
    }

    private boolean hasChangedElsewhere() {
        long before = present.version();
        try {
            if (shared != null) {
                present = shared.load();
            }
        } catch (RuntimeException unavailable) {
            return false;
        }
        return before != present.version();
    }

    private void refresh(SharedState<S, E> from) {
        // Reset the flag first, because another transaction may be rolled back during the load
        isStale = false;
        try {
            present = from.load();
        } catch (RuntimeException unavailable) {
            isStale = true;
            throw unavailable;
        }
    }

    private void remember(TransitionRecord<S> entry) {
        if (settings.history() == 0) {
            return;
        }
        History<S> entries = history;
        if (entries == null) {
            history = entries = new History<>(settings.history());
        }
        entries.add(entry);
    }

    /** Returns the key of a shared state, or the name of a local state. */
    private String key() {
        return shared == null ? name : shared.key();
    }

    private TransitionResult<S> result(TransitionStatus status, @Nullable S to, @Nullable Throwable cause) {
        Present<S> now = present;
        return new TransitionResult<>(status, now.state(), to, now.version(), cause, List.of());
    }
}
