package io.coordination.state;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.runtime.LogText;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SecureNonces;
import io.coordination.state.StoredState.Pending;
import io.coordination.state.Transition.Recovery;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The state of one thing in a store that other instances change too. Each write names the version that it replaces. Used under the turn of a machine. */
final class SharedState<S, E> {

    private static final Logger log = SanitizingLogger.named("io.coordination.state");

    /** A write without an answer is repeated, unless the caller has a transaction. It happens once, as no stamp is expected twice. */
    private static final int ATTEMPTS = 3;

    private static final String NOTHING = "";

    /** Follows the name of the definition in the name of the row {@link #aside}. */
    private static final String BEGUN = ", begun";

    private static final SecureNonces NONCES = new SecureNonces();

    /** Whether the definition of another instance was not reported yet. */
    private final Predicate<String> isNews;

    private final SharedStateStore store;
    private final StateDefinition<S, E> definition;
    private final StateNames<S> names;
    private final String machine;
    private final String key;
    private final @Nullable Lease lease;

    /**
     * A second row, which says that actions have begun in a transaction of the caller. It is written outside of that transaction, as the database
     * rolls the transaction back when the instance dies. Null if the store knows no such transactions, or the definition has nothing to recover.
     */
    private final @Nullable SharedState<S, E> aside;

    private StoredState known;

    /** Thrown by the store in the transaction of the caller. */
    private @Nullable RuntimeException failure;

    SharedState(
            Predicate<String> isNews,
            SharedStateStore store,
            StateDefinition<S, E> definition,
            String machine,
            String key,
            @Nullable Lease lease) {
        this.isNews = isNews;
        this.store = store;
        this.definition = definition;
        this.names = definition.stored();
        this.machine = machine;
        this.key = Objects.requireNonNull(key, "key");
        this.lease = lease;
        this.known = nothing();
        SharedStateStore alone = store.outsideOfTransactions();
        this.aside = alone == store || !definition.hasRecoveries()
                ? null
                : new SharedState<>(isNews, alone, definition, machine + BEGUN, key, lease);
    }

    String name() {
        return definition.name() + " " + key;
    }

    String key() {
        return key;
    }

    boolean isInTransaction() {
        return store.isInTransaction();
    }

    /** Tells whether the latest write stays: when the transaction of the caller has ended, or at once if there is none. */
    void afterTransaction(Consumer<Boolean> stays) {
        store.afterTransaction(stays);
    }

    /** Throws once what the store has thrown in the transaction of the caller. */
    void throwFailure() {
        RuntimeException thrown = failure;
        failure = null;
        if (thrown != null) {
            throw thrown;
        }
    }

    // ---- reading

    /** Reads the state. Undoes the actions of an instance that has died before it changed the state. */
    Present<S> load() {
        failure = null;
        try {
            known = read();
            Pending pending = known.pending();
            if (pending != null && pending.isOver()) {
                recover(pending);
            }
            if (aside != null) {
                aside.known = aside.read();
                recoverAside(aside);
            }
        } catch (SharedStateException e) {
            throw e;
        } catch (Exception e) {
            if (!isOfTheCaller(e)) {
                throw new SharedStateException(
                        "The state of " + name() + " cannot be read: " + LogText.of(String.valueOf(e.getMessage())), e);
            }
        }
        if (failure != null) {
            throw failure;
        }
        return new Present<>(state(), known.version());
    }

    private StoredState read() throws Exception {
        StoredState stored = store.load(machine, key);
        if (stored == null) {
            return nothing();
        }
        if (!stored.definition().equals(definition.digest()) && isNews.test(stored.definition())) {
            log.warn(
                    "{} was changed last by another definition than that of this instance. During an update that is to be expected; else"
                            + " instances run that do not belong together.",
                    name());
        }
        return stored;
    }

    private StoredState nothing() {
        S initial = definition.initial();
        return new StoredState(
                names.label(initial), 0, 0, names.id(NOTHING, initial), NOTHING, definition.digest(), null);
    }

    private S state() {
        S state = names.find(known.state(), known.transition());
        if (state == null) {
            throw new SharedStateException("The state of " + name() + " is " + LogText.of(known.state())
                    + ", and its definition has " + definition.states()
                    + ". Give all instances the same definition; a state"
                    + " that is to go stays in it until nothing is in it any more.");
        }
        return state;
    }

    // ---- a transition

    /** Writes that the actions of a transition begin, if they are to be recovered. */
    WriteOutcome begin(Transition<S, E> transition) {
        long version = known.version();
        try {
            if (pending() != null) {
                Object unused = load();
            }
        } catch (RuntimeException unavailable) {
            return new WriteOutcome(TransitionStatus.REJECTED, unavailable);
        }
        if (known.version() != version) {
            return WriteOutcome.CONFLICT;
        }
        Pending pending = pending();
        if (pending != null) {
            return new WriteOutcome(
                    TransitionStatus.CONFLICT,
                    new SharedStateException("Another instance is about to change " + name() + " to "
                            + LogText.of(pending.to()) + ", and has " + pending.left() + " left."));
        }
        Recovery<S, E> recovery = transition.recovery();
        if (recovery == null) {
            return WriteOutcome.WRITTEN;
        }
        S to = transition.to();
        StoredState next = with(new Pending(names.label(to), recovery.after()), names.id(nonce(), to));
        WriteOutcome begun = aside != null && store.isInTransaction() ? beginAside(aside, next) : write(next);
        // Even if it was written, no action has run yet.
        return begun.status() == TransitionStatus.UNKNOWN
                ? new WriteOutcome(TransitionStatus.REJECTED, begun.cause())
                : begun;
    }

    private WriteOutcome beginAside(SharedState<S, E> row, StoredState next) {
        WriteOutcome begun = row.write(next);
        if (begun.isWritten()) {
            store.afterTransaction(stays -> {
                Pending pending = row.known.pending();
                if (!stays && pending != null) {
                    // Its time is up at once, so the next request undoes the actions.
                    row.rewrite(new Pending(pending.to(), Duration.ZERO));
                }
            });
        }
        return begun;
    }

    /** The change that an instance has begun; null if there is none. The row {@link #aside} counts until the state has changed. */
    private @Nullable Pending pending() {
        return known.pending() == null && aside != null && aside.known.version() >= known.version()
                ? aside.known.pending()
                : known.pending();
    }

    WriteOutcome commit(Transition<S, E> transition) {
        if (lease != null && (lease.state() == LeaseState.LOST || lease.state() == LeaseState.RELEASED)) {
            return new WriteOutcome(TransitionStatus.FENCED, null);
        }
        String id = names.id(nonce(), transition.to());
        return write(new StoredState(
                names.label(transition.to()), known.version() + 1, token(), id, id, definition.digest(), null));
    }

    void leave() {
        if (known.pending() != null) {
            rewrite(null);
        } else if (aside != null && aside.known.pending() != null) {
            aside.rewrite(null);
        }
    }

    private void rewrite(@Nullable Pending pending) {
        WriteOutcome outcome = write(with(pending));
        if (outcome.status() == TransitionStatus.UNKNOWN) {
            log.warn(
                    "That {} is left alone could not be written: others wait until its time is up.",
                    name(),
                    outcome.cause());
        }
    }

    // ---- recovery

    /** Undoes the actions of an instance that has died. Takes over its change first, so that only one instance undoes them. */
    private void recover(Pending pending) throws Exception {
        S from = state();
        S to = names.find(pending.to(), known.stamp());
        Transition<S, E> transition = definition.from(from).stream()
                .filter(each -> each.recovery() != null && each.to().equals(to))
                .findFirst()
                .orElse(null);
        Recovery<S, E> recovery = transition == null ? null : transition.recovery();
        Duration time = recovery == null ? Duration.ofSeconds(1) : recovery.after();
        if (!write(with(new Pending(pending.to(), time))).isWritten()) {
            known = read();
            return;
        }
        log.warn(
                "{} was to become {}, but the instance has ended or its transaction was rolled back. It stays {}. {}",
                name(),
                pending.to(),
                from,
                recovery == null
                        ? "The definition of this instance has no recovery for this transition: undo it by hand."
                        : "What was done is undone now.");
        if (transition != null && recovery != null) {
            recovery.work()
                    .run(Context.withoutRollback(
                            key, from, transition.to(), transition.event(), "A recovery action has no rollback."));
        }
        leave();
    }

    /** Writes the state first. If the instance was only slow, either its change is refused later, or this write is, and then nothing is undone here. */
    private void recoverAside(SharedState<S, E> row) throws Exception {
        Pending pending = pending();
        if (known.pending() != null || pending == null || !pending.isOver()) {
            return;
        }
        if (write(with(null)).isWritten()) {
            row.recover(pending);
        } else {
            known = read();
        }
    }

    // ---- writing

    /** Finds out what became of the write, also if the store has not answered. */
    private WriteOutcome write(StoredState next) {
        Exception unanswered = null;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                if (store.replace(machine, key, known.stamp(), next)) {
                    known = next;
                    return WriteOutcome.WRITTEN;
                }
                return unanswered == null ? refusal(next) : resolved(next);
            } catch (Exception e) {
                if (isOfTheCaller(e)) {
                    return new WriteOutcome(TransitionStatus.REJECTED, e);
                }
                unanswered = e;
            }
        }
        return withdraw(next, unanswered);
    }

    /** Writes the present state once more. If that succeeds, the write without an answer never happens: it expects the stamp before. */
    private WriteOutcome withdraw(StoredState unansweredState, @Nullable Exception unanswered) {
        StoredState present = with(known.pending());
        try {
            if (!store.replace(machine, key, known.stamp(), present)) {
                return resolved(unansweredState);
            }
            known = present;
            return new WriteOutcome(TransitionStatus.REJECTED, unanswered);
        } catch (Exception stillUnanswered) {
            return new WriteOutcome(TransitionStatus.UNKNOWN, unanswered);
        }
    }

    /**
     * Whether the caller has a transaction. Then the caller gets the exception, and nothing is repeated: the database may have rolled back the
     * transaction with the failed statement, and the rest would be committed without its beginning.
     */
    private boolean isOfTheCaller(Exception thrown) {
        if (!store.isInTransaction()) {
            return false;
        }
        failure = thrown instanceof RuntimeException unchecked
                ? unchecked
                : new SharedStateException(
                        "The store has failed in the transaction in which " + name() + " was to change: "
                                + thrown.getMessage(),
                        thrown);
        return true;
    }

    private WriteOutcome refusal(StoredState next) throws Exception {
        StoredState stored = next.token() == 0 ? null : store.load(machine, key);
        return stored != null && stored.token() > next.token()
                ? new WriteOutcome(TransitionStatus.FENCED, null)
                : WriteOutcome.CONFLICT;
    }

    /** After a write without an answer: it may have been the one that has changed the state. */
    private WriteOutcome resolved(StoredState next) throws Exception {
        StoredState stored = store.load(machine, key);
        if (stored != null
                && (stored.stamp().equals(next.stamp())
                        || stored.transition().equals(next.transition()) && next.version() > known.version())) {
            known = stored;
            return WriteOutcome.WRITTEN;
        }
        return stored != null && stored.version() > next.version()
                ? new WriteOutcome(
                        TransitionStatus.UNKNOWN, new SharedStateException("Others have changed " + name() + " since."))
                : WriteOutcome.CONFLICT;
    }

    private StoredState with(@Nullable Pending change) {
        return with(change, StateNames.again(nonce(), known.stamp()));
    }

    private StoredState with(@Nullable Pending change, String stamp) {
        return new StoredState(
                known.state(), known.version(), token(), known.transition(), stamp, known.definition(), change);
    }

    private long token() {
        return lease == null ? 0 : lease.token().value();
    }

    private static String nonce() {
        return NONCES.get().substring(0, StateNames.RANDOM_CHARACTERS);
    }
}
