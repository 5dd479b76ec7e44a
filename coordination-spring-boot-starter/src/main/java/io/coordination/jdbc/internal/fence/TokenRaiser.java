package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.internal.connection.RequestBatcher;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.fence.FenceDatabase.Access;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.internal.FenceableLease;
import io.coordination.runtime.Workers;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The first step of fencing. After it, an earlier holder has either committed, or can no longer commit. It must precede
 * the holder's first read. Thread-safe.
 */
public final class TokenRaiser {

    private static final int BATCH_SIZE = 200;

    public final FenceDatabase database;
    private final GrantRaiser grants;
    private final RequestBatcher<List<LeaseFence>, Boolean> firstAttempts;

    /** Separate, because not every database can skip every locked row. */
    private final RequestBatcher<List<LeaseFence>, Boolean> retries;

    public TokenRaiser(FenceDatabase database, GrantRaiser grants) {
        this.grants = grants;
        this.database = database;
        Executor workers = Workers.onDemand("coordination-fences");
        this.firstAttempts = new RequestBatcher<>(workers, BATCH_SIZE, this::raiseBatch);
        this.retries = new RequestBatcher<>(workers, BATCH_SIZE, this::raiseBatch);
    }

    List<LeaseFence> fencesOf(List<FenceableLease> leases) {
        List<LeaseFence> fences = new ArrayList<>();
        for (FenceableLease lease : leases) {
            fences.add(lease.<LeaseFence>fenceState(
                    previous -> previous == null ? grants.createFence(lease, database) : previous.handOverTo(lease)));
        }
        return fences;
    }

    /** For a thread without a transaction. */
    public void beforeWork(List<FenceableLease> leases) {
        tryRaise(fencesOf(leases));
    }

    /** For a read outside a transaction whose connection is known, which lets the fallback protect it too. */
    public void beforeRead(Connection connection, List<FenceableLease> leases) {
        Session.onCallers(connection, jdbc -> prepare(jdbc, database.access(jdbc), fencesOf(leases)));
    }

    /** Raises the tokens unless the database fails, because the work under a lock may not need that database. */
    void tryRaise(List<LeaseFence> fences) {
        unlessDown(() -> {
            database.lookUp();
            raise(fences);
        });
    }

    void unlessDown(Runnable statements) {
        try {
            if (!database.isDown()) {
                statements.run();
            }
        } catch (LockNotAcquiredException blocked) {
            throw blocked;
        } catch (RuntimeException failure) {
            database.onFailure(failure);
        }
    }

    /** Completes this step for reads on the connection. Returns false if its database cannot be fenced. */
    boolean prepare(Session jdbc, Access access, List<LeaseFence> fences) {
        if (access != Access.NONE && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            raise(fences);
        }
        List<LeaseFence> unraised = unraised(fences);
        if (access == Access.DIRECT && unraised.isEmpty()) {
            return true;
        }
        AdvisoryLocks.awaitCommits(jdbc, fences, database.waits);
        FenceRows rows = database.rows();
        if (access != Access.NONE && rows != null && unraised.stream().anyMatch(fence -> fence.firstSeen == null)) {
            Function<LeaseFence, FenceRow> seen = rows.read(jdbc, unraised);
            unraised.forEach(fence -> fence.firstSeen = Objects.requireNonNullElse(fence.firstSeen, seen.apply(fence)));
        }
        return access != Access.NONE || FenceDialect.of(jdbc.dialect()).hasAdvisoryLocks();
    }

    List<LeaseFence> unraised(List<LeaseFence> fences) {
        FenceRows rows = database.rows();
        List<LeaseFence> unraised = new ArrayList<>(fences);
        unraised.removeIf(fence -> rows != null && fence.isRaisedIn(rows.location()));
        return unraised;
    }

    private void raise(List<LeaseFence> fences) {
        if (!attempt(firstAttempts, unraised(fences))) {
            LeaseFence blocked = unraised(fences).stream().findFirst().orElse(fences.get(0));
            if (!database.waits.poll(
                    blocked.lease.resource(), blocked.maxWait(), () -> attempt(retries, unraised(fences)))) {
                throw blocked.lease.toBusyException(FenceWaits.ADVICE);
            }
        }
    }

    /** Reads the rows again, outside the caller's transaction. Returns false if that was not possible. */
    boolean refresh(List<LeaseFence> fences) {
        return database.raisableRows() != null && attempt(firstAttempts, fences);
    }

    /** Returns false if a row is locked. */
    private boolean attempt(RequestBatcher<List<LeaseFence>, Boolean> batcher, List<LeaseFence> fences) {
        if (fences.isEmpty() || database.raisableRows() == null) {
            return true;
        }
        try {
            return Optional.ofNullable(batcher.trySend(fences, FenceDatabase.TIMEOUT.multipliedBy(2)))
                    .orElseThrow(() -> new QueryTimeoutException("The database has not stored the fencing token of "
                            + fences.get(0).lease.resource() + " in time. Repeat the call."));
        } catch (DataAccessException failure) {
            if (SqlErrors.isLockConflict(failure)) {
                return false;
            }
            throw failure;
        }
    }

    private Function<List<LeaseFence>, Boolean> raiseBatch(List<List<LeaseFence>> requests) {
        FenceRows rows = database.rows();
        if (rows == null) {
            return request -> false;
        }
        // One row for each resource, in the same order on all instances
        Map<String, LeaseFence> latest = new TreeMap<>();
        requests.stream()
                .flatMap(List::stream)
                .forEach(fence ->
                        latest.merge(fence.digest, fence, (one, other) -> one.token() > other.token() ? one : other));
        Map<String, FenceRow> stored = new HashMap<>();
        for (List<LeaseFence> part : FenceRows.split(List.copyOf(latest.values()))) {
            stored.putAll(database.outside().call(jdbc -> rows.raise(jdbc, part)));
        }
        return request -> {
            boolean isComplete = true;
            for (LeaseFence fence : request) {
                FenceRow row = stored.getOrDefault(rows.id(fence), FenceRow.MISSING);
                if (row.token() < fence.lowestValidToken()) {
                    isComplete = false;
                } else {
                    fence.raise = new LeaseFence.Raise(rows.location(), row, System.nanoTime());
                }
            }
            return isComplete;
        };
    }
}
