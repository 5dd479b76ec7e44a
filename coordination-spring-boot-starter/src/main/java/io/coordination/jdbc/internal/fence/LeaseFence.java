package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.lock.LeaseState;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import io.coordination.lock.internal.FenceableLease;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of fencing for one grant, which all its transactions share. Thread-safe. */
final class LeaseFence {

    /** Keeps the row of a long lease from being deleted. */
    private static final long RAISE_INTERVAL = Duration.ofHours(1).toNanos();

    /** Even a caller that does not wait for its lock outlasts a short commit. */
    private static final Duration MIN_WAIT = Duration.ofMillis(500);

    /** @param row has this lease's token, or a higher one */
    record Raise(String location, FenceRow row, long at) {}

    final FenceableLease lease;

    final String digest;

    volatile @Nullable Raise raise;

    /** The row before the holder's first read, if the token cannot be raised. */
    volatile @Nullable FenceRow firstSeen;

    volatile boolean hasCommitted;

    LeaseFence(FenceableLease lease, String application) {
        this.lease = lease;
        this.digest = digest(application, lease.resource());
    }

    /** Returns the name of the advisory lock, as in release 0.4. If the table names applications, it is also the id of the row. */
    static String digest(String application, Resource resource) {
        return TableFormat.digest(List.of(application, resource.name(), resource.key()));
    }

    long token() {
        return lease.token().value();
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
        if (raisedRow().token() > token()) {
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
        return new StaleTokenException(lease.resource(), lease.token());
    }
}
