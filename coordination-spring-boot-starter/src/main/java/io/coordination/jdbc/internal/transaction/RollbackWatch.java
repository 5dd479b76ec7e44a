package io.coordination.jdbc.internal.transaction;

import io.coordination.jdbc.internal.dialect.TransactionState;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the database has rolled back a transaction on its own. PostgreSQL remembers that until the end of
 * the transaction. MariaDB, MySQL and H2 continue in a new transaction, so there a <em>marker</em> is left in the
 * transaction as soon as work depends on it. If the marker is gone before the commit, so is that work.
 *
 * <p>The row of the first durable message can be the marker. If the application removes it by a rollback to a savepoint
 * of its own, the commit is refused. Spring's {@code NESTED} has no such limit.
 */
final class RollbackWatch {

    /** @param isRow whether it is a row of the starter's tables, which the release of an earlier savepoint keeps */
    private record Marker(boolean isRow, Supplier<TransactionState> check) {}

    /** Null if there is nothing to watch. */
    private final @Nullable TransactionConnection connection;

    private final boolean seesAllSavepoints;

    /** A rollback to one of these savepoints keeps the marker. */
    private final Set<Object> savepointsAfterMarker = new HashSet<>(0);

    private boolean isWatching;
    private boolean requiresLiveConnection;
    private boolean hasLostSavepoint;
    private boolean hasReplacedMarker;
    private int openSavepoints;
    private @Nullable Marker marker;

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
            Supplier<TransactionState> check = connection.leaveMarker();
            marker = check == null ? null : new Marker(false, check);
            connection.afterMarker();
        }
    }

    void start(BooleanSupplier isRowStored) {
        isWatching = true;
        if (connection != null && marker == null && connection.needsMarker()) {
            marker = new Marker(
                    true,
                    () -> isRowStored.getAsBoolean()
                            ? TransactionState.MAY_HAVE_COMMITTED
                            : TransactionState.ROLLED_BACK);
            connection.afterMarker();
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
        if (marker != null && (seesAllSavepoints || marker.isRow())) {
            savepointsAfterMarker.add(savepoint);
        } else {
            // The marker may have been left within an earlier savepoint that has been released since
            dropMarker();
        }
    }

    void onRollbackTo(Object savepoint) {
        if (!savepointsAfterMarker.contains(savepoint)) {
            dropMarker();
        }
    }

    private void dropMarker() {
        hasReplacedMarker |= marker != null;
        marker = null;
    }

    /** @param hasFailed whether the savepoint could not be released or restored */
    void onNestedEnd(boolean hasFailed) {
        openSavepoints--;
        hasLostSavepoint |= hasFailed && isWatching;
        if (isWatching && !hasLostSavepoint) {
            start();
        }
    }

    TransactionState check() {

        if (connection != null && hasLostSavepoint) {
            return TransactionState.ROLLED_BACK;
        }
        if (!isWatching || connection == null) {
            return TransactionState.INTACT;
        }
        if (marker != null) {
            TransactionState state = marker.check().get();
            return state == TransactionState.INTACT && hasReplacedMarker ? TransactionState.MAY_HAVE_COMMITTED : state;
        }
        if (connection.isAborted(requiresLiveConnection)) {
            return TransactionState.ROLLED_BACK;
        }
        return connection.commitsImplicitly() ? TransactionState.MAY_HAVE_COMMITTED : TransactionState.INTACT;
    }

    /** Whether {@link #check} would have noticed a rollback. */
    boolean isReliable() {
        return isWatching && (connection == null || marker != null || !connection.needsMarker());
    }
}
