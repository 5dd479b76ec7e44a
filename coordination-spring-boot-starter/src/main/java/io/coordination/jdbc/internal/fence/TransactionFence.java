package io.coordination.jdbc.internal.fence;

import io.coordination.TransactionAbortedException;
import io.coordination.jdbc.internal.connection.BorrowedConnections;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.KnownDataSources;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Timeouts;
import io.coordination.jdbc.internal.fence.FenceDatabase.Access;
import io.coordination.jdbc.internal.fence.LeaseFence.Token;
import io.coordination.jdbc.internal.transaction.AfterEnd;
import io.coordination.jdbc.internal.transaction.IsolationLevels;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionConnection;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import io.coordination.lock.internal.FenceableLease;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.TransientDataAccessResourceException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.transaction.support.TransactionSynchronization;

/** The leases by which one transaction is fenced. It holds nothing in the database until it commits. */
public final class TransactionFence {

    private static final String UNKNOWN_WRITES = "?";

    /** The transactions in which the guard has locked a row. Others under the same lease must not wait for them. */
    private static final Map<Token, ThreadTransaction> GUARDED = new ConcurrentHashMap<>();

    public enum Snapshot {
        /** There was none before the lease, although the statements of fencing may suggest otherwise. */
        CURRENT,
        /** It may be older, so the call is refused whenever another holder has committed since. */
        COMPARED,

        UNKNOWN
    }

    /** Receives the leases whose transactions are not fenced, or not fully. */
    public interface Problems {

        void onUnsupported(Lease lease);

        void onLateRouting(Lease lease);
    }

    private final FenceDatabase database;
    private final TokenRaiser raiser;
    private final ThreadTransaction transaction;
    private final TransactionConnection connection;
    private final DataSource dataSource;
    private final Problems problems;

    /** Each with the transaction's {@linkplain TransactionConnection#describeWrites writes} before the lease. */
    private final Map<LeaseFence, String> fences = new LinkedHashMap<>();

    /** The {@code used_at} that inner transactions have left under earlier leases, which shows no other holder. */
    private final Map<Resource, Long> ownCommits = new HashMap<>();

    private String preparedUrl = "";
    private boolean isCheckScheduled;

    private TransactionFence(
            TokenRaiser raiser, ThreadTransaction transaction, DataSource dataSource, Problems problems) {
        this.database = raiser.database;
        this.raiser = raiser;
        this.transaction = transaction;
        this.connection = Objects.requireNonNull(transaction.connection());
        this.dataSource = dataSource;
        this.problems = problems;
    }

    /** Returns null if the transaction exposes no JDBC connection. */
    public static @Nullable TransactionFence of(TokenRaiser raiser, ThreadTransaction transaction, Problems problems) {
        TransactionConnection connection = transaction.connection();
        DataSource source = connection == null ? null : connection.dataSource();
        return source == null
                ? null
                : transaction.attribute(
                        raiser.database, unused -> new TransactionFence(raiser, transaction, source, problems));
    }

    /** Returns how the snapshot of the thread's transaction relates to a lease that has joined it. */
    public static Snapshot snapshotFor(Resource resource, FencingToken token) {
        ThreadTransaction transaction = ThreadTransaction.open();
        return transaction == null
                ? Snapshot.UNKNOWN
                : snapshots(transaction).getOrDefault(new Token(resource, token), Snapshot.UNKNOWN);
    }

    private static Map<Token, Snapshot> snapshots(ThreadTransaction transaction) {
        return transaction.attribute(Snapshot.class, unused -> new HashMap<>());
    }

    /** Notes that the guard has locked the row until the thread's transaction ends. Refuses a token whose successor has not stored its own yet. */
    public static void markGuarded(Resource resource, FencingToken token) {
        ThreadTransaction transaction = Objects.requireNonNull(ThreadTransaction.current());
        Token key = new Token(resource, token);
        if (key.isSuperseded()) {
            throw new StaleTokenException(resource, token);
        }
        if (GUARDED.put(key, transaction) != transaction) {
            transaction.register(new AfterEnd(() -> GUARDED.remove(key, transaction)));
        }
    }

    /** Adds the leases under which the transaction has just begun. */
    public void beginUnder(List<FenceableLease> leases) {
        List<LeaseFence> added = raiser.fencesOf(leases);
        if (prepare(added)) {
            add(added);

            watch();
        }
    }

    /** Makes the commit fail if the database rolls back on its own. Leaves an unused lazy connection alone. */
    public void watch() {
        if (database.detectsCaughtDeadlocks && !connection.isUnused()) {
            transaction.watch();
        }
    }

    /** Adds leases that were acquired or entered while the transaction was running. Returns those that are new. */
    public List<FenceableLease> join(List<FenceableLease> leases) {
        List<LeaseFence> added = raiser.fencesOf(leases).stream()
                .filter(fence -> !fences.containsKey(fence))
                .toList();
        int isolation = added.isEmpty() || connection.isUnused()
                ? Connection.TRANSACTION_NONE
                : call(jdbc -> jdbc.ask(open -> IsolationLevels.ofExistingSnapshot(dataSource, open)));
        if (isolation != Connection.TRANSACTION_NONE) {
            added.forEach(fence -> fence.requireOwnRaiseFor(connection));
        }
        if (added.isEmpty() || !prepare(added)) {
            return List.of();
        }
        if (isolation == Connection.TRANSACTION_NONE) {
            added.forEach(fence -> snapshots(transaction).put(fence.key, Snapshot.CURRENT));
        } else if (!transaction.isReadOnly()
                && FenceDialect.of(call(Session::dialect)).hasSnapshot(isolation)) {
            requireCurrentSnapshot(
                    added.stream().filter(fence -> !fence.lease.isPermit()).toList());
        }
        add(added);
        return added.stream().map(fence -> fence.lease).toList();
    }

    /** Runs the first step of fencing. Returns false if the transaction cannot be fenced. */
    private boolean prepare(List<LeaseFence> added) {
        if (!connection.isUnused()
                && database.isDirect(connection.get())
                && database.isUsedBy(transaction)
                && raiser.unraised(added).isEmpty()) {
            return true;
        }
        if (database.isKnown() || connection.isUnused() || transaction.isReadOnly()) {
            raiser.tryRaise(added);
        }
        if (transaction.isReadOnly() && !database.isKnown()) {
            return false;
        }
        boolean isSupported =
                connection.isUnused() ? prepareLazy(added) : connection.callUnnoticed(jdbc -> prepare(jdbc, added));
        if (!isSupported && !transaction.isReadOnly()) {
            problems.onUnsupported(added.get(0).lease);
        }
        return isSupported;
    }

    private boolean prepare(Session jdbc, List<LeaseFence> added) {
        preparedUrl = jdbc.url();
        return raiser.prepare(jdbc, access(jdbc), added);
    }

    /** Borrows another connection for a moment, because the application may still choose its tenant. */
    private boolean prepareLazy(List<LeaseFence> added) {
        try {
            return (database.isSelectedBy(dataSource) && raiser.unraised(added).isEmpty())
                    || new Database(
                                    BorrowedConnections.ofCaller(dataSource),
                                    Timeouts.DEFAULT_TIMEOUT,
                                    Database.Explainer.NONE)
                            .call(jdbc -> prepare(jdbc, added));
        } catch (RuntimeException failure) {
            // A router may refuse a thread that has no tenant yet
            if (preparedUrl.isEmpty() && KnownDataSources.isRouted(dataSource)) {
                return true;
            }
            throw failure;
        }
    }

    /** A second data source with the same login may be read-only. */
    private Access access(Session jdbc) {
        Access access = database.access(jdbc);
        return access == Access.DIRECT && !database.isUsedBy(transaction) ? Access.UNCERTAIN : access;
    }

    private void add(List<LeaseFence> added) {
        if (!transaction.isReadOnly()) {
            List<LeaseFence> lost = new ArrayList<>(added);
            lost.removeIf(fence -> fence.lease.state() != LeaseState.LOST);
            FenceRows.split(lost).forEach(this::requireNoSuccessor);
            added.forEach(LeaseFence::requireCurrent);
        }
        added.forEach(fence -> fences.put(fence, UNKNOWN_WRITES));
        if (!isCheckScheduled && !transaction.isReadOnly()) {
            isCheckScheduled = true;
            transaction.beforeCommit(this::check);
        }
    }

    /** A lost lease fails either way, but programs that use the guard expect the exception for a stale token. */
    private void requireNoSuccessor(List<LeaseFence> lost) {
        AtomicBoolean isRefreshed = new AtomicBoolean();
        raiser.unlessDown(() -> isRefreshed.set(raiser.refresh(lost)));
        FenceRows rows = database.rows();
        Function<LeaseFence, FenceRow> stored = rows == null || isRefreshed.get() || call(this::access) == Access.NONE
                ? LeaseFence::raisedRow
                : call(jdbc -> rows.read(jdbc, lost));
        for (LeaseFence fence : lost) {
            if (stored.apply(fence).token() > fence.token()) {
                throw fence.toStaleException();
            }
        }
    }

    private void requireCurrentSnapshot(List<LeaseFence> added) {
        FenceRows rows = database.rows();
        if (rows == null || call(this::access) == Access.NONE) {
            // The lease of a leader is usually much older than the transaction
            if (added.stream().anyMatch(fence -> fence.lease.isAcquiredByCallingThread())) {
                throw new IllegalStateException(
                        "The lock " + added.get(0).lease.resource().name() + " must be acquired before this"
                                + " REPEATABLE READ transaction reads. It does not reach the fence table, which would show"
                                + " whether another holder has committed since. " + StaleSnapshotException.ADVICE);
            }
            return;
        }
        Map<LeaseFence, FenceRow> recentlyUsed = new LinkedHashMap<>();
        for (LeaseFence fence : added) {
            FenceRow row = fence.raisedRow();
            if (row.token() == fence.token()
                    && row.mayHaveCommitWithin(connection.age())
                    && !Objects.equals(ownCommits.get(fence.lease.resource()), row.usedAt())) {
                recentlyUsed.put(fence, row);
            }
        }
        if (!recentlyUsed.isEmpty()) {
            try {
                compare(rows, recentlyUsed);
            } catch (TransientDataAccessResourceException | UncategorizedSQLException streaming) {
                // Connector/J refuses statements beside a streaming result
                transaction.beforeCommit(() -> compare(rows, recentlyUsed));
            }
        }
        added.forEach(fence -> snapshots(transaction).put(fence.key, Snapshot.COMPARED));
    }

    private void compare(FenceRows rows, Map<LeaseFence, FenceRow> raised) {
        Function<LeaseFence, FenceRow> snapshot = call(jdbc -> rows.read(jdbc, List.copyOf(raised.keySet())));
        raised.forEach((fence, row) -> {
            FenceRow seen = snapshot.apply(fence);
            if (seen.token() != fence.token() && seen.usedAt() != row.usedAt()) {
                throw new StaleSnapshotException(fence.lease.resource());
            }
        });
    }

    /** Prepares for the release of new leases before the commit. */
    public void expectRelease(List<FenceableLease> leases) {
        if (!transaction.isReadOnly()
                && leases.stream().anyMatch(lease -> lease.isAcquiredByCallingThread() && !lease.isPermit())) {
            String writes = connection.describeWrites().orElse(UNKNOWN_WRITES);
            raiser.fencesOf(leases).forEach(fence -> fences.put(fence, writes));
        }
    }

    /** Removes a lease that is being released. Returns false if the transaction may have written under it, and so must keep it. */
    public boolean tryRemove(FenceableLease lease) {
        LeaseFence fence = raiser.fencesOf(List.of(lease)).get(0);
        String before = fences.get(fence);
        if (before != null
                && !transaction.isReadOnly()
                && !lease.isPermit()
                && !connection.describeWrites().equals(Optional.of(before))) {
            watch();
            return false;
        }
        if (fences.remove(fence) != null && fence.hasCommitted) {
            raiser.unlessDown(() -> raiser.refresh(List.of(fence)));
            if (fence.raisedRow().token() == fence.token()) {
                ownCommits.put(lease.resource(), fence.raisedRow().usedAt());
            }
        }
        return true;
    }

    private void check() {
        isCheckScheduled = false;
        // Another thread has taken over such a lease, and has closed it
        fences.keySet().removeIf(fence -> fence.lease.isReleased() && fence.lease.isAcquiredByCallingThread());
        List<LeaseFence> checked = new ArrayList<>(fences.keySet());
        checked.sort(Comparator.comparing(fence -> fence.digest));
        countUntilCommitted(checked);
        List<LeaseFence> raised = new ArrayList<>(checked);
        raised.removeIf(fence -> fence.raise == null);
        raiser.tryRaise(raised);
        checked.forEach(LeaseFence::requireCurrent);
        if (checked.isEmpty() || connection.isUnused()) {
            return;
        }
        if (transaction.isAborted()) {
            throw new TransactionAbortedException(transaction.name());
        }
        transaction.refuseReplay();
        call(jdbc -> {
            Access access = access(jdbc);
            if (access == Access.NONE && !jdbc.url().equals(preparedUrl)) {
                problems.onLateRouting(checked.get(0).lease);
            }
            boolean isStrict =
                    FenceDialect.of(jdbc.dialect()).isStrict(jdbc.ask(open -> IsolationLevels.of(dataSource, open)));
            Map<Access, List<LeaseFence>> groups = new EnumMap<>(Access.class);
            for (LeaseFence fence : checked) {
                Access kind = GUARDED.getOrDefault(fence.key, transaction) == transaction ? access : Access.NONE;
                groups.computeIfAbsent(kind, unused -> new ArrayList<>()).add(fence);
            }
            groups.forEach((kind, group) -> FenceRows.split(group)
                    .forEach(part -> new TokenCheck(database, raiser, transaction, part).run(jdbc, kind, isStrict)));
            return access;
        });
        checked.forEach(fence -> fence.hasCommitted = true);
    }

    private void countUntilCommitted(List<LeaseFence> checked) {
        checked.forEach(LeaseFence::beforeCommit);
        transaction.register(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                checked.forEach(LeaseFence::afterCommit);
            }
        });
    }

    private <T> T call(Function<Session, T> statements) {
        return connection.call(statements);
    }
}
