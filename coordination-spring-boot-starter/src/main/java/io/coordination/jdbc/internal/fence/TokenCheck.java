package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.fence.FenceDatabase.Access;
import io.coordination.jdbc.internal.transaction.AfterEnd;
import io.coordination.jdbc.internal.transaction.CallersTransaction;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import java.sql.Connection;
import java.sql.Savepoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.springframework.dao.DataAccessException;

/** The second step of fencing: a commit requires its tokens to be the highest, and later holders wait until it is done. */
record TokenCheck(FenceDatabase database, TokenRaiser raiser, ThreadTransaction transaction, List<LeaseFence> fences) {

    /** @param isStrict whether the transaction cannot change a row that is newer than its snapshot */
    void run(Session jdbc, Access access, boolean isStrict) {
        FenceRows rows = access == Access.NONE ? null : database.rows();
        boolean isRaised = raiser.unraised(fences).isEmpty();
        boolean isDirect = isRaised && access == Access.DIRECT;
        // A router may have chosen a read-only pool
        if (rows != null && isDirect && !isStrict && !database.isRouted()) {
            checkDirectly(jdbc, rows);
            return;
        }
        // H2 would roll back the whole transaction
        boolean mayTry = !isStrict || jdbc.dialect().abortsAfterFailure();
        if (rows != null && isDirect && mayTry && tryInSavepoint(jdbc, () -> check(jdbc, rows, fences))) {
            return;
        }
        database.warnOfFallback();
        AdvisoryLocks.take(transaction, jdbc, fences, database.waits);
        if (rows == null) {
            raiser.unlessDown(() -> raiser.refresh(fences));
        } else if (!isRaised) {
            tryInSavepoint(jdbc, () -> store(jdbc, rows, isStrict));
        } else if (isDirect || !mayTry || !tryInSavepoint(jdbc, () -> check(jdbc, rows, fences))) {
            checkOutside(rows);
        }
        fences.forEach(LeaseFence::requireCurrent);
    }

    private void checkDirectly(Session jdbc, FenceRows rows) {
        if (CallersTransaction.changeWithCommit(
                transaction, jdbc, rows.checkSql(fences), fences.size(), this::refuse, database::explain)) {
            return;
        }
        try {
            if (checkBeforeCommit(jdbc, rows)) {
                return;
            }
        } catch (DataAccessException failure) {
            throw database.explain(failure);
        }
        throw refuse();
    }

    /**
     * A later holder that has locked the row may be waiting for the rows of this transaction. So where possible, the check waits
     * only after it has looked for such a holder. The workers of one lease often wait for each other, and skip that.
     */
    private boolean checkBeforeCommit(Session jdbc, FenceRows rows) {
        if (!rows.noWaitPrefix().isEmpty() && fences.get(0).lease.isAcquiredByCallingThread()) {
            try {
                return changesRows(jdbc, rows.checkSql(rows.noWaitPrefix(), fences), fences.size());
            } catch (DataAccessException failure) {
                if (!SqlErrors.isLockTimeout(failure)) {
                    throw failure;
                }
                requireNoLaterToken(rows);
            }
        }
        return check(jdbc, rows, fences);
    }

    private void requireNoLaterToken(FenceRows rows) {
        Map<String, FenceRow> latest = new HashMap<>();
        raiser.unlessDown(() -> latest.putAll(database.outside().call(jdbc -> rows.readLatest(jdbc, fences))));
        for (LeaseFence fence : fences) {
            if (latest.getOrDefault(rows.id(fence), FenceRow.MISSING).token() > fence.token()) {
                throw fence.toStaleException();
            }
        }
    }

    private static boolean check(Session jdbc, FenceRows rows, List<LeaseFence> fences) {
        return changesRows(jdbc, rows.checkSql(fences), fences.size());
    }

    private static boolean changesRows(Session jdbc, Sql update, int expected) {
        jdbc.dialect().limitLockWait(jdbc);
        Statements statements = new Statements(jdbc);
        List<AtomicInteger> counts = jdbc.dialect().usingIndexes(update).stream()
                .map(statements::count)
                .toList();
        statements.send();
        return counts.stream().mapToInt(AtomicInteger::get).sum() == expected;
    }

    /** The row may only have been deleted, so the next transaction raises the token again. */
    private RuntimeException refuse() {
        fences.forEach(fence -> fence.raise = null);
        return fences.get(0).toStaleException();
    }

    /** Returns false, and leaves the transaction usable, if it cannot change the rows. */
    private static boolean tryInSavepoint(Session jdbc, BooleanSupplier change) {
        Savepoint savepoint = jdbc.dialect().abortsAfterFailure() ? jdbc.ask(Connection::setSavepoint) : null;
        try {
            if (change.getAsBoolean()) {
                return true;
            }
        } catch (DataAccessException failure) {
            boolean isNewerRow = savepoint != null && SqlErrors.isSnapshotConflict(failure);
            if (!isNewerRow && !SqlErrors.isReadOnly(failure) && !SqlErrors.isTableUnusable(failure)) {
                throw failure;
            }
        }
        return savepoint != null
                && jdbc.ask(connection -> {
                    connection.rollback(savepoint);
                    return false;
                });
    }

    /** Later holders are excluded by the advisory locks. Those with a snapshot must still learn of this commit. */
    private void checkOutside(FenceRows rows) {
        if (!raiser.refresh(fences)) {
            throw refuse();
        }
        fences.forEach(LeaseFence::requireCurrent);
        Runnable recordCommit =
                () -> raiser.unlessDown(() -> database.outside().run(jdbc -> rows.recordCommit(jdbc, fences)));
        // Also beforehand, in case this instance stops after the commit
        recordCommit.run();
        transaction.register(new AfterEnd(recordCommit));
    }

    private boolean store(Session jdbc, FenceRows rows, boolean isStrict) {
        List<LeaseFence> known = fences.stream()
                .filter(fence -> fence.hasCommitted && !fence.lease.isPermit())
                .toList();
        boolean isKnownChecked = isStrict || (!known.isEmpty() && check(jdbc, rows, known));
        for (LeaseFence fence : fences) {
            if (fence.lease.isPermit() || (isKnownChecked && known.contains(fence))) {
                continue;
            }
            FenceRow seen = Objects.requireNonNullElseGet(
                    fence.firstSeen, () -> rows.read(jdbc, List.of(fence)).apply(fence));
            long stored = rows.storeIfUnchanged(jdbc, fence, seen);
            if (stored != fence.token()) {
                fence.firstSeen = null;
                throw stored > fence.token()
                        ? fence.toStaleException()
                        : new StaleSnapshotException(fence.lease.resource());
            }
        }
        return true;
    }
}
