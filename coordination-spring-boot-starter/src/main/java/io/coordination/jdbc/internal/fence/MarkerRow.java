package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionConnection;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;

/**
 * The first write of a transaction that begins under a fenced lock on MariaDB or MySQL. Only a rollback removes it, unlike a
 * savepoint, and the check of the token can verify it. Each session has a row of its own, so no transaction waits for another.
 *
 * <p>After a write, the server rejects {@code set transaction}, and the driver no longer shows an inner lock whether there is a
 * snapshot. After an implicit commit, the row says nothing about the later statements. So a transaction gets a savepoint
 * instead, until one with the same name and locks has shown that it uses none of these.
 */
final class MarkerRow {

    /** Separates the sessions of a cluster's servers, whose ids may be equal. */
    private static final long FIRST_ID = (long) ThreadLocalRandom.current().nextInt(1 << 30) << 32;

    private static final int MAX_KINDS = 10_000;

    private final FenceRows rows;
    private final long stamp = ThreadLocalRandom.current().nextLong();

    private boolean isConfirmed;

    private MarkerRow(FenceRows rows) {
        this.rows = rows;
    }

    /** Returns null if the transaction needs a savepoint instead, usually because it may not reach the table. */
    static @Nullable MarkerRow tryWrite(
            FenceDatabase database, ThreadTransaction transaction, Collection<LeaseFence> fences) {
        FenceRows rows = database.rows();
        TransactionConnection connection = Objects.requireNonNull(transaction.connection());
        if (rows == null
                || rows.markerTable().isEmpty()
                || database.isRouted()
                || !database.isDirect(connection.physical())) {
            return null;
        }
        String kind = transaction.name()
                + fences.stream()
                        .map(fence -> fence.lease.resource().name())
                        .distinct()
                        .toList();
        Map<String, Boolean> verdicts = database.toleratesMarkerRow;
        Boolean isTolerated = verdicts.get(kind);
        if (isTolerated == null && verdicts.size() >= MAX_KINDS) {
            return null;
        }
        innerLockAction(transaction).set(() -> verdicts.put(kind, false));
        if (isTolerated == null) {
            Supplier<Object> settings =
                    () -> Database.callOnCallers(connection.get(), FenceDialect::countSetStatements);
            Object before = settings.get();
            transaction.beforeCommit(() -> verdicts.merge(kind, settings.get().equals(before), Boolean::logicalAnd));
            transaction.watchRowLock(MarkerRow.class, () -> verdicts.put(kind, false));
        }
        MarkerRow marker = new MarkerRow(rows);
        return Boolean.TRUE.equals(isTolerated) && Database.callOnCallers(connection.get(), marker::write)
                ? marker
                : null;
    }

    private boolean write(Session jdbc) {
        Sql upsert = new Sql(rows.writePrefix())
                .add(FenceDialect.writeMarkerSql(rows.markerTable(), FIRST_ID, stamp, rows.nowMillis()));
        try {
            jdbc.update(upsert.text(), upsert.values());
            return true;
        } catch (DataAccessException failure) {
            if (!SqlErrors.isTableUnusable(failure) && !SqlErrors.isReadOnly(failure)) {
                throw failure;
            }
            return false;
        }
    }

    private static AtomicReference<Runnable> innerLockAction(ThreadTransaction transaction) {
        return transaction.attribute(MarkerRow.class, unused -> new AtomicReference<Runnable>(() -> {}));
    }

    static void onInnerLock(ThreadTransaction transaction) {
        Objects.requireNonNull(innerLockAction(transaction).get()).run();
    }

    /** Returns the end of a condition that requires the marker. */
    Sql conditionSuffix() {
        return new Sql(" and exists (").add(query()).add(")");
    }

    private Sql query() {
        return FenceDialect.findMarkerSql(rows.markerTable(), FIRST_ID, stamp);
    }

    /** Notes that a statement with the {@link #conditionSuffix} has changed a row. */
    void confirm() {
        isConfirmed = true;
    }

    boolean isStored(Session jdbc) {
        return isConfirmed
                || !jdbc.queryForList(query().text(), query().values()).isEmpty();
    }
}
