package io.coordination.jdbc.internal.transaction;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;

/**
 * Finds out whether the database has rolled back a transaction on its own. PostgreSQL remembers that until the end of
 * the transaction. MariaDB, MySQL and H2 continue in a new transaction, so there a <em>marker</em> is left in the
 * transaction as soon as work depends on it. If the marker is gone before the commit, so is that work.
 */
final class RollbackWatch {

    /** Null if there is nothing to watch. */
    private final @Nullable TransactionConnection connection;

    private final boolean seesAllSavepoints;

    /** A rollback to one of these savepoints keeps the marker. */
    private final Set<Object> savepointsAfterMarker = new HashSet<>(0);

    private boolean isWatching;
    private boolean requiresLiveConnection;
    private boolean hasLostSavepoint;
    private int openSavepoints;
    private @Nullable Marker marker;

    /** Tests whether the driver has closed the connection. Set just before the commit. */
    private @Nullable BooleanSupplier isClosed;

    RollbackWatch(@Nullable TransactionConnection connection, boolean seesAllSavepoints) {
        this.connection = connection;
        this.seesAllSavepoints = seesAllSavepoints;
    }

    /**
     * Within a savepoint, the marker is left only when that savepoint has ended, because its release would remove the
     * marker. Until then, the savepoint itself is lost if the transaction is rolled back.
     */
    void start() {
        isWatching = true;
        if (marker == null && connection != null && !isInSavepoint() && connection.needsMarker()) {
            marker = connection.leaveMarker();
        }
    }

    void start(Object row, BooleanSupplier isStillStored) {
        isWatching = true;
        if (connection != null && (marker == null || row.equals(marker.row())) && connection.needsMarker()) {
            marker = new Marker(row, isStillStored, null);
            savepointsAfterMarker.clear();
        }
    }

    void requireLiveConnection() {
        requiresLiveConnection = true;
    }

    boolean isInSavepoint() {
        return openSavepoints > 0;
    }

    void onSavepoint(Object savepoint) {
        openSavepoints++;
        if (marker != null && (seesAllSavepoints || marker.row() != null)) {
            savepointsAfterMarker.add(savepoint);
        } else {
            // The marker may have been left within an earlier savepoint that has been released since
            marker = null;
        }
    }

    void onRollbackTo(Object savepoint) {
        if (!savepointsAfterMarker.contains(savepoint)) {
            marker = null;
        }
    }

    /** @param hasFailed whether the savepoint could not be released or restored */
    void onNestedEnd(boolean hasFailed) {
        openSavepoints--;
        hasLostSavepoint |= hasFailed && isWatching;
        if (isWatching && !hasLostSavepoint) {
            start();
        }
    }

    boolean hasRolledBack() {
        if (!isWatching || connection == null) {
            return false;
        }
        return hasLostSavepoint
                || (marker == null
                        ? connection.isAborted(requiresLiveConnection)
                        : !marker.isPresent().getAsBoolean());
    }

    /** Returns a check that also commits if the transaction is intact, or null if the check must come first. */
    @Nullable
    BooleanSupplier checkWithCommit() {
        return marker == null || hasLostSavepoint || requiresLiveConnection ? null : marker.commitIfPresent();
    }

    /** Whether {@link #hasRolledBack} would have noticed a rollback. */
    boolean isReliable() {
        return isWatching && (connection == null || marker != null || !connection.needsMarker());
    }

    void beforeCommitIsSent() {
        if (isWatching && connection != null) {
            isClosed = connection.closedCheck();
        }
    }

    /** A commit that fails on an open connection was refused by the database. Otherwise, only its reply may be lost. */
    int statusAfterFailedCommit(int reportedStatus) {
        if (isClosed == null) {
            return reportedStatus;
        }
        return isClosed.getAsBoolean()
                ? TransactionSynchronization.STATUS_UNKNOWN
                : TransactionSynchronization.STATUS_ROLLED_BACK;
    }
}
