package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.RollbackBehavior;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.lock.Claim;
import io.coordination.jdbc.internal.lock.FencedGrants;
import io.coordination.jdbc.internal.lock.LeaseRow;
import io.coordination.jdbc.internal.lock.TakeRules;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import io.coordination.lock.internal.FenceableLease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/**
 * Raises tokens in the round trip of their grant, if the locks are in the database of the fence table. A
 * store does not see the options of a caller, so this applies to locks whose last lease was fenced. {@link TokenRaiser}
 * raises each token that is missed here. Thread-safe.
 */
public final class GrantRaiser implements FencedGrants {

    private static final int MAX_ENTRIES = 10_000;
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(10);

    private static final int FIRST_FENCE_COLUMN = 8;

    private record Taken(LeaseRow lock, FenceRow fence) {}

    private final Set<String> fencedNames = ConcurrentHashMap.newKeySet();
    private final Map<Resource, LeaseFence.Raise> raises = new ConcurrentHashMap<>();
    private volatile @Nullable FenceDatabase database;
    private volatile long pausedUntil = System.nanoTime();

    /** Returns the state for a new fenced lease, with the raise of its grant if there was one. */
    LeaseFence createFence(FenceableLease lease, FenceDatabase target) {
        LeaseFence fence = new LeaseFence(LeaseFence.digest(target.table.application(), lease.resource()), lease);
        database = target;
        LeaseFence.Raise raise = raises.remove(lease.resource());
        if (raise != null && raise.row().token() == fence.token()) {
            fence.raise = raise;
        } else if (!lease.isPermit()) {
            clearIfFull();
            fencedNames.add(lease.resource().name());
        }
        return fence;
    }

    @Override
    public boolean isFenced(Resource resource) {
        return fencedNames.contains(resource.name());
    }

    private void clearIfFull() {
        if (fencedNames.size() + raises.size() >= MAX_ENTRIES) {
            fencedNames.clear();
            raises.clear();
        }
    }

    @Override
    public @Nullable List<LeaseRow> tryTake(
            Session jdbc, TakeRules rules, List<LeaseRequest> requests, List<Claim> claims) {
        Map<String, LeaseRequest> fenced = new HashMap<>();
        for (int i = 0; i < requests.size(); i++) {
            if (isFenced(requests.get(i).resource())) {
                fenced.put(claims.get(i).id(), requests.get(i));
            }
        }
        FenceDatabase target = database;
        if (target == null || fenced.isEmpty() || System.nanoTime() - pausedUntil < 0) {
            return null;
        }
        try {
            // Between two round trips, a paused process would keep the rows of its locks
            FenceRows rows = jdbc.dialect().canSendTogether(jdbc) ? target.raisableRowsOn(jdbc) : null;
            return rows == null || !rows.format().columnSuffix().equals(rules.columnSuffix())
                    ? null
                    : take(jdbc, rules, claims, rows, fenced);
        } catch (DataAccessException failure) {
            // On MariaDB, a locked row has cost no wait
            if (!SqlErrors.isRetryable(failure)
                    && !SqlErrors.isSnapshotConflict(failure)
                    && !(SqlErrors.isLockConflict(failure)
                            && jdbc.ask(RollbackBehavior::of) == RollbackBehavior.MARIADB)) {
                pausedUntil = System.nanoTime() + PAUSE_AFTER_FAILURE.toNanos();
            }
            if (SqlErrors.isConnectionFailure(failure)) {
                throw failure;
            }
            LoggerFactory.getLogger("io.coordination.lock").debug("A grant is repeated without its raise", failure);
            return null;
        }
    }

    private List<LeaseRow> take(
            Session jdbc, TakeRules rules, List<Claim> claims, FenceRows rows, Map<String, LeaseRequest> fenced) {
        List<Claim> sorted = new ArrayList<>(claims);
        sorted.sort(Comparator.comparing(Claim::id));
        List<Claim> raised = new ArrayList<>(sorted);
        raised.removeIf(claim -> !fenced.containsKey(claim.id()));
        List<Taken> results =
                send(jdbc, rows.toGrant(rules, fenced).steps(jdbc.ask(RollbackBehavior::of), sorted, raised));
        clearIfFull();
        List<LeaseRow> taken = new ArrayList<>();
        for (Taken result : results) {
            taken.add(result.lock());
            LeaseRequest request = fenced.get(result.lock().id());
            if (request != null
                    && LeaseRow.timeMicros(result.lock().owner())
                            == request.ticket().micros()) {
                LeaseFence.Raise raise = new LeaseFence.Raise(rows.location(), result.fence(), System.nanoTime());
                if (raises.put(request.resource(), raise) != null) {
                    // The previous lease has not used its raise
                    fencedNames.remove(request.resource().name());
                }
            }
        }
        return taken;
    }

    private static List<Taken> send(Session jdbc, FencedGrant.Steps steps) {
        if (!steps.begin().isEmpty()) {
            return Statements.runInTransaction(jdbc, dialect -> steps.begin(), statements -> add(statements, steps));
        }
        Statements statements = new Statements(jdbc);
        List<Taken> results = add(statements, steps);
        statements.send();
        return results;
    }

    private static List<Taken> add(Statements statements, FencedGrant.Steps steps) {
        int last = steps.statements().size() - 1;
        steps.statements().subList(0, last).forEach(statements::execute);
        return statements.query(
                steps.statements().get(last),
                (row, index) -> new Taken(LeaseRow.mapRow(row, index), FenceRow.read(row, FIRST_FENCE_COLUMN)));
    }
}
