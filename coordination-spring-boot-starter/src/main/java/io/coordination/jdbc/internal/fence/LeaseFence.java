package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.jdbc.internal.transaction.TransactionConnection;
import io.coordination.lock.FencingToken;
import io.coordination.lock.LeaseState;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import io.coordination.lock.internal.FenceableLease;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The state of fencing for one grant, which all its transactions share. Thread-safe. */
final class LeaseFence {

    /** Keeps the row of a long lease from being deleted. */
    private static final long RAISE_INTERVAL = Duration.ofHours(1).toNanos();

    /** Even a caller that does not wait for its lock outlasts a short commit. */
    private static final Duration MIN_WAIT = Duration.ofMillis(500);

    /** The tokens that have a successor in this process. Each stays as long as its lease can be reached. */
    private static final Set<Token> SUPERSEDED =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    record Token(Resource resource, FencingToken token) {

        boolean isSuperseded() {
            return SUPERSEDED.contains(this);
        }
    }

    /** @param row has a lower token than the lease only if the raise is inherited */
    record Raise(String location, FenceRow row, long at) {}

    final FenceableLease lease;

    final String digest;
    final Token key;
    private final long createdAt = System.nanoTime();

    /** The commits that have begun, and are not known to have succeeded. */
    private final AtomicInteger unconfirmedCommits = new AtomicInteger();

    private volatile boolean isSuperseded;

    volatile @Nullable Raise raise;

    /** The row before the holder's first read, if the token cannot be raised. */
    volatile @Nullable FenceRow firstSeen;

    volatile boolean hasCommitted;

    LeaseFence(String digest, FenceableLease lease) {
        this.lease = lease;
        this.digest = digest;
        this.key = new Token(lease.resource(), lease.peekToken());
    }

    /**
     * Returns the state for the next holder in this process. The raise of this lease has excluded all other processes. So
     * the successor inherits it, unless something may still commit with this token.
     */
    LeaseFence handOverTo(FenceableLease successor) {
        // Before the conditions are read, so that a concurrent commit is either refused or noticed
        isSuperseded = true;
        SUPERSEDED.add(key);
        LeaseFence next = new LeaseFence(digest, successor);
        if (unconfirmedCommits.get() == 0
                && !lease.isTokenExposed()
                && raisedRow().token() <= token()) {
            next.raise = raise;
        }
        return next;
    }

    /** A snapshot from before the hand-over must be compared with the current row, which only a raise reads. */
    void requireOwnRaiseFor(TransactionConnection transaction) {
        if (lowestValidToken() < token()
                && System.nanoTime() - createdAt <= transaction.age().toNanos()) {
            raise = null;
        }
    }

    /** Returns the lowest stored token with which this lease may commit. */
    long lowestValidToken() {
        Raise known = raise;
        return known == null ? token() : Math.min(known.row().token(), token());
    }

    /** Must be followed by {@link #requireCurrent}. */
    void beforeCommit() {
        unconfirmedCommits.incrementAndGet();
    }

    void afterCommit() {
        unconfirmedCommits.decrementAndGet();
    }

    /** Returns the name of the advisory lock. If the table names applications, it is also the id of the row. */
    static String digest(String application, Resource resource) {
        return TableFormat.digest(List.of(application, resource.name(), resource.key()));
    }

    long token() {
        return key.token().value();
    }

    /** Returns how long to wait for the commit of an earlier holder. */
    Duration maxWait() {
        return Collections.max(List.of(lease.unusedWait(), MIN_WAIT));
    }

    FenceRow raisedRow() {
        Raise known = raise;
        return known == null ? FenceRow.MISSING : known.row();
    }

    boolean isRaisedIn(String location) {
        Raise known = raise;
        return known != null && known.location().equals(location) && System.nanoTime() - known.at() < RAISE_INTERVAL;
    }

    /** Throws if the lease is known to have ended, or if another holder has committed between its first read and a late raise. */
    void requireCurrent() {
        if (isSuperseded || raisedRow().token() > token()) {
            throw toStaleException();
        }
        if (lease.state() == LeaseState.LOST) {
            lease.ensureHeld();
        }
        FenceRow seen = firstSeen;
        if (seen != null && raise != null) {
            firstSeen = null;
            if (!hasCommitted
                    && raisedRow().usedAt() != seen.usedAt()
                    && raisedRow().mayHaveCommitWithin(Duration.ZERO)) {
                throw new StaleSnapshotException(lease.resource());
            }
        }
    }

    StaleTokenException toStaleException() {
        return new StaleTokenException(lease.resource(), key.token());
    }
}
