package io.coordination.state;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.runtime.LogText;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.state.StoredState.Pending;
import io.coordination.state.Transition.Recovery;
import io.coordination.state.internal.KnownState;
import io.coordination.state.internal.SharedEntity;
import io.coordination.state.internal.Stamps;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The state of one entity in a store that other instances also modify. Each write specifies the stamp (a value unique
 * to each write) of the state that it replaces. Used by one request at a time.
 */
final class SharedState<S, E> {

    private static final Logger log = SanitizingLogger.named("io.coordination.state");

    /**
     * A write that gets no response is retried, unless the caller has a transaction. It takes effect at most once,
     * because a stamp is never reused.
     */
    private static final int MAX_ATTEMPTS = 3;

    private static final String NO_STAMP = "";

    /** Appended to the definition name to form the name of the {@link #marker} row. */
    private static final String MARKER_SUFFIX = ", begun";

    /** The definitions of other instances that have already been reported. */
    private final WarningLimit warnings;

    final SharedWatchers watchers;
    final SharedStateStore store;
    private final StateDefinition<S, E> definition;
    private final StateNames<S> names;
    private final String machine;
    final String key;
    private final @Nullable Lease lease;

    private final @Nullable StateTimeouts<S, E> timeouts;

    /**
     * A second row, which marks that actions have begun in the caller's transaction. It is written outside that
     * transaction, because the database rolls the transaction back if the instance dies. Null if the store does not
     * take part in transactions or the definition has no recoveries.
     */
    private final @Nullable SharedState<S, E> marker;

    final SharedEntity entity;
    final KnownState known;

    /** The exception that the store threw in the caller's transaction. */
    private @Nullable RuntimeException failure;

    SharedState(
            WarningLimit warnings,
            SharedWatchers watchers,
            SharedEntity.Registry entities,
            SharedEntity.Id id,
            SharedStateStore store,
            StateDefinition<S, E> definition,
            @Nullable Lease lease,
            @Nullable StateTimeouts<S, E> timeouts) {
        this.warnings = warnings;
        this.watchers = watchers;
        this.store = store;
        this.definition = definition;
        this.names = definition.stateNames;
        this.machine = id.definition();
        this.key = Objects.requireNonNull(id.key(), "key");
        this.lease = lease;
        this.timeouts = timeouts;
        this.entity = entities.get(id);
        this.known = new KnownState(entity, store, initialStoredState(0, NO_STAMP));
        SharedStateStore outside = store.outsideOfTransactions();
        SharedEntity.Id markerId = new SharedEntity.Id(machine + MARKER_SUFFIX, key, id.tenant());
        this.marker = outside == store || !definition.hasRecoveries()
                ? null
                : new SharedState<>(warnings, watchers, entities, markerId, outside, definition, lease, null);
    }

    String name() {
        return definition.name() + " " + key;
    }

    /** Rethrows, once, the exception that the store threw in the caller's transaction. */
    void rethrowFailure() {
        RuntimeException thrown = failure;
        failure = null;
        if (thrown != null) {
            throw thrown;
        }
    }

    // ---- reading

    /** Reads the state, and undoes the actions of any instance that died before changing it. */
    VersionedState<S> load() {
        failure = null;
        return call("read", () -> {
            known.onRead(read());
            Pending pending = known.state.pending();
            if (pending != null && pending.isExpired()) {
                recover(pending);
            }
            if (marker != null) {
                marker.known.onRead(marker.read());
                recoverMarker(marker);
            }
            if (failure != null) {
                throw failure;
            }
            return new VersionedState<>(state(), known.state.version());
        });
    }

    /** In the caller's transaction, throws the store's own exception, and keeps it for {@link #rethrowFailure}. */
    private <T> T call(String verb, Callable<T> work) {
        try {
            return work.call();
        } catch (SharedStateException e) {
            throw e;
        } catch (Exception e) {
            String message = "The state of " + name() + " cannot be " + verb + ": " + LogText.of("" + e.getMessage());
            throw captureIfInTransaction(e) ? Objects.requireNonNull(failure) : new SharedStateException(message, e);
        }
    }

    /** Returns the state after the changes through all handles of this instance. */
    VersionedState<S> catchUp() {
        failure = null;
        StoredState latest = known.catchUp(this::load) && entity.writer == null ? entity.latestWrite : null;
        if (latest != null
                && latest.pending() == null
                && latest.version() > known.state.version()
                && store.isInTransaction()) {
            // The transaction's snapshot is too old. On MariaDB and MySQL, it sees the row again once it has written it
            call("read", () -> store.replace(machine, key, latest.stamp(), latest));
            load();
        }
        return new VersionedState<>(state(), known.state.version());
    }

    /** Returns a value that changes with each write. */
    String stamps() {
        return known.state.stamp() + (marker == null ? "" : marker.stamps());
    }

    private StoredState read() throws Exception {
        StoredState stored = store.load(machine, key);
        if (stored == null) {
            return initialStoredState(0, NO_STAMP);
        }
        if (!stored.definition().equals(definition.digest) && warnings.once(stored.definition())) {
            log.warn(
                    "{} was last changed by an instance with another definition."
                            + " This is expected during an update; otherwise, incompatible instances are running"
                            + " together.",
                    name());
        }
        return stored;
    }

    private StoredState initialStoredState(long version, String stamp) {
        S initial = definition.initial();
        return new StoredState(
                names.label(initial), version, 0, names.id(NO_STAMP, initial), stamp, definition.digest, null);
    }

    private S state() {
        S state = names.find(known.state.state(), known.state.transition());
        if (state == null) {
            throw new SharedStateException("The state of " + name() + " is " + LogText.of(known.state.state())
                    + ", and its definition has " + definition.states()
                    + ". Give all instances the same definition, and declare an obsolete state with legacyStates"
                    + " until no entity is in that state.");
        }
        return state;
    }

    // ---- transitions

    /** Records that the actions of a transition are about to begin, if the transition has a recovery. */
    WriteOutcome begin(Transition<S, E> transition) {
        long version = known.state.version();
        try {
            if (pending() != null) {
                load();
            }
        } catch (RuntimeException unavailable) {
            return new WriteOutcome(TransitionStatus.REJECTED, unavailable);
        }
        if (known.state.version() != version || known.isRemoved) {
            return WriteOutcome.CONFLICT;
        }
        Pending pending = pending();
        if (pending != null) {
            return new WriteOutcome(TransitionStatus.CONFLICT, aboutToChange(pending));
        }
        Recovery<S, E> recovery = transition.recovery();
        if (recovery == null) {
            return WriteOutcome.WRITTEN;
        }
        S to = transition.to();
        StoredState next = withPending(new Pending(names.label(to), recovery.after()), names.id(nextNonce(), to));
        WriteOutcome beginOutcome =
                marker != null && store.isInTransaction() ? beginWithMarker(marker, next) : write(next);
        // Even if the write succeeded, no action has run yet.
        return beginOutcome.status() == TransitionStatus.UNKNOWN
                ? new WriteOutcome(TransitionStatus.REJECTED, beginOutcome.cause())
                : beginOutcome;
    }

    private SharedStateException aboutToChange(Pending pending) {
        return new SharedStateException("Another instance is about to change " + name() + " to "
                + LogText.of(pending.to()) + ", and has " + LogText.of(pending.left()) + " left. Try again later.");
    }

    private WriteOutcome beginWithMarker(SharedState<S, E> markerRow, StoredState next) {
        WriteOutcome beginOutcome = markerRow.write(next);
        if (beginOutcome.isWritten()) {
            store.afterTransaction(committed -> {
                Pending pending = markerRow.known.state.pending();
                if (!committed && pending != null) {
                    // Expire the marker immediately, so that the next request undoes the actions.
                    markerRow.rewrite(new Pending(pending.to(), Duration.ZERO));
                }
            });
        }
        return beginOutcome;
    }

    /**
     * Returns the change that an instance has begun, or null if there is none. The {@link #marker} row applies until
     * the state changes.
     */
    private @Nullable Pending pending() {
        return known.state.pending() == null && marker != null && marker.known.state.version() >= known.state.version()
                ? marker.known.state.pending()
                : known.state.pending();
    }

    WriteOutcome commit(Transition<S, E> transition) {
        if (lease != null && (lease.state() == LeaseState.LOST || lease.state() == LeaseState.RELEASED)) {
            return new WriteOutcome(TransitionStatus.FENCED, null);
        }
        String id = names.id(nextNonce(), transition.to());
        return write(new StoredState(
                names.label(transition.to()), known.state.version() + 1, token(), id, id, definition.digest, null));
    }

    void clearPending() {
        if (known.state.pending() != null) {
            rewrite(null);
        } else if (marker != null && marker.known.state.pending() != null) {
            try {
                marker.delete();
            } catch (RuntimeException cannotRemove) {
                marker.rewrite(null);
            }
        }
    }

    private void rewrite(@Nullable Pending pending) {
        WriteOutcome outcome = write(withPending(pending));
        if (outcome.status() == TransitionStatus.UNKNOWN) {
            log.warn(
                    "Failed to clear the pending change of {}: other instances must wait until it expires.",
                    name(),
                    outcome.cause());
        }
    }

    // ---- timeouts

    /** Stores the present state with this definition, which sets the timers that it lacks. */
    WriteOutcome start() {
        StoredState last = known.state;
        String stamp = StateNames.idForSameState(nextNonce(), last.stamp());
        String entry = Stamps.hasBegun(last) ? last.transition() : names.id(nextNonce(), state());
        WriteOutcome outcome = write(new StoredState(
                last.state(), last.version(), token(), entry, stamp, definition.digest, last.pending()));
        rethrowFailure();
        return outcome;
    }

    /** Locks the state in the caller's transaction without changing it. Fails if it has changed since it was read. */
    WriteOutcome lockUnchanged() {
        return write(withPending(known.state.pending(), known.state.stamp()));
    }

    // ---- removal

    /** Deletes the state, its marker and its timers. Never deletes a later entity with the same key. */
    void remove() {
        load();
        for (int attempt = 1; !known.isRemoved && !stamps().isEmpty(); attempt++) {
            Pending pending = pending();
            if (pending != null) {
                throw aboutToChange(pending);
            }
            if (marker == null ? delete() : deleteWithMarker(marker)) {
                return;
            }
            if (attempt == MAX_ATTEMPTS) {
                throw new SharedStateException(name() + " is not removed, because another transaction has changed it."
                        + " Try again, in a new transaction.");
            }
            load();
        }
    }

    /**
     * A marker that outlived the state would be taken for a crash, but it is needed until its own change commits. In
     * that transaction, a placeholder in the initial state therefore keeps the version.
     */
    private boolean deleteWithMarker(SharedState<S, E> markerRow) {
        if (!entity.hasUncommittedChange() || markerRow.stamps().isEmpty()) {
            return markerRow.delete() && delete();
        }
        StoredState last = known.state;
        StoredState placeholder =
                initialStoredState(last.version() + 1, names.id(Stamps.nextNonce(NO_STAMP), definition.initial()));
        if (!endEntity(() -> store.replace(machine, key, last.stamp(), placeholder))) {
            return false;
        }
        known.state = placeholder;
        store.afterTransaction(committed -> {
            if (committed) {
                markerRow.delete();
                delete();
            }
        });
        return true;
    }

    private boolean delete() {
        String stamp = known.state.stamp();
        return stamp.isEmpty() || endEntity(() -> store.remove(machine, key, stamp));
    }

    private boolean endEntity(Callable<Boolean> write) {
        boolean isWritten = call("removed", timeouts == null ? write : () -> timeouts.remove(key, known.state, write));
        if (isWritten) {
            known.onWritten(null);
            known.state = initialStoredState(0, NO_STAMP);
        }
        return isWritten;
    }

    // ---- recovery

    /**
     * Undoes the actions of an instance that has died. Claims its change first, so that only one instance undoes them.
     */
    private void recover(Pending pending) throws Exception {
        S from = state();
        S to = names.find(pending.to(), known.state.stamp());
        Transition<S, E> transition = definition.transitionsFrom(from).stream()
                .filter(candidate ->
                        candidate.recovery() != null && candidate.to().equals(to))
                .findFirst()
                .orElse(null);
        Recovery<S, E> recovery = transition == null ? null : transition.recovery();
        Duration recoveryTimeout = recovery == null ? Duration.ofSeconds(1) : recovery.after();
        if (!write(withPending(new Pending(pending.to(), recoveryTimeout))).isWritten()) {
            known.onRead(read());
            return;
        }
        log.warn(
                "{} was changing to {}, but the instance stopped or its transaction was rolled back."
                        + " It stays {}. {}",
                name(),
                pending.to(),
                from,
                recovery == null
                        ? "The definition of this instance has no recovery for this transition: undo it by hand."
                        : "Its actions are being undone.");
        if (transition != null && recovery != null) {
            TransitionContext<S, E> context = DefaultTransitionContext.withoutRollback(
                    key, from, transition.to(), transition.event(), "A recovery action must not register a rollback.");
            recovery.work().run(context);
        }
        clearPending();
    }

    /**
     * Recovers the change recorded in the marker row. The state row is rewritten first: if the other instance was only
     * slow, either its change is rejected later, or this write is rejected and nothing is undone here.
     */
    private void recoverMarker(SharedState<S, E> markerRow) throws Exception {
        Pending pending = pending();
        if (known.state.pending() != null || pending == null || !pending.isExpired()) {
            return;
        }
        if (write(withPending(null)).isWritten()) {
            markerRow.recover(pending);
        } else {
            known.onRead(read());
        }
    }

    // ---- writing

    /** Writes the state and determines the outcome, even if the store did not respond. */
    private WriteOutcome write(StoredState next) {
        Callable<Boolean> replace = () -> store.replace(machine, key, known.state.stamp(), next);
        Exception writeFailure = null;
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try {
                if (timeouts == null ? replace.call() : timeouts.write(key, known.state, next, replace)) {
                    known.onWritten(next);
                    return WriteOutcome.WRITTEN;
                }
                return writeFailure == null ? rejectedOutcome(next) : resolveOutcome(next);
            } catch (Exception e) {
                if (captureIfInTransaction(e)) {
                    return new WriteOutcome(TransitionStatus.REJECTED, e);
                }
                writeFailure = e;
            }
        }
        return invalidateUnconfirmedWrite(next, writeFailure);
    }

    /**
     * Rewrites the current state. If that succeeds, the unconfirmed write can never take effect, because it expects the
     * previous stamp.
     */
    private WriteOutcome invalidateUnconfirmedWrite(StoredState unconfirmedState, @Nullable Exception writeFailure) {
        StoredState current = withPending(known.state.pending());
        try {
            if (!store.replace(machine, key, known.state.stamp(), current)) {
                return resolveOutcome(unconfirmedState);
            }
            known.onWritten(current);
            return new WriteOutcome(TransitionStatus.REJECTED, writeFailure);
        } catch (Exception ex) {
            return new WriteOutcome(TransitionStatus.UNKNOWN, writeFailure);
        }
    }

    /**
     * If the caller has a transaction, stores the exception for the caller and returns true. Nothing is retried in that
     * case: the database may have rolled back the transaction with the failed statement, and the remainder would be
     * committed on its own.
     */
    private boolean captureIfInTransaction(Exception thrown) {
        if (!store.isInTransaction()) {
            return false;
        }
        failure = thrown instanceof RuntimeException unchecked
                ? unchecked
                : new SharedStateException(
                        "The store failed in the transaction that was changing " + name() + ": " + thrown.getMessage(),
                        thrown);
        return true;
    }

    private WriteOutcome rejectedOutcome(StoredState next) throws Exception {
        StoredState stored = next.token() == 0 && store.isInTransaction() ? null : store.load(machine, key);
        if (stored != null && isResultOf(next, stored)) {
            // The driver has sent the write again after a lost reply
            known.onWritten(stored);
            return WriteOutcome.WRITTEN;
        }
        return stored != null && next.token() != 0 && stored.token() > next.token()
                ? new WriteOutcome(TransitionStatus.FENCED, null)
                : WriteOutcome.CONFLICT;
    }

    /** Determines whether an unconfirmed write is the write that changed the state. */
    private WriteOutcome resolveOutcome(StoredState next) throws Exception {
        StoredState stored = store.load(machine, key);
        if (stored != null && isResultOf(next, stored)) {
            known.onWritten(stored);
            return WriteOutcome.WRITTEN;
        }
        boolean isRemoved = !Stamps.isSameEntity(known.state.stamp(), stored == null ? NO_STAMP : stored.stamp());
        return isRemoved || stored != null && stored.version() > next.version()
                ? new WriteOutcome(
                        TransitionStatus.UNKNOWN,
                        new SharedStateException("Other instances have changed " + name() + " in the meantime."))
                : WriteOutcome.CONFLICT;
    }

    private boolean isResultOf(StoredState write, StoredState stored) {
        return stored.stamp().equals(write.stamp())
                || stored.transition().equals(write.transition()) && write.version() > known.state.version();
    }

    private StoredState withPending(@Nullable Pending change) {
        return withPending(change, StateNames.idForSameState(nextNonce(), known.state.stamp()));
    }

    private StoredState withPending(@Nullable Pending change, String stamp) {
        StoredState last = known.state;
        return new StoredState(
                last.state(), last.version(), token(), last.transition(), stamp, last.definition(), change);
    }

    private long token() {
        return lease == null ? 0 : lease.token().value();
    }

    private String nextNonce() {
        return Stamps.nextNonce(known.state.stamp());
    }
}
