package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Timeouts;
import io.coordination.jdbc.internal.dialect.DriverTransactionStatus;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.transaction.AfterEnd;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.lock.Resource;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.CannotAcquireLockException;

/**
 * The fallback where a transaction cannot lock a raised row. A commit holds the database's advisory lock, and checks its
 * lease after taking it. A new holder waits for that lock to be free before it reads.
 */
final class AdvisoryLocks {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /** Short, because the caller holds a connection of the pool. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);

    private AdvisoryLocks() {}

    static void awaitCommits(Session jdbc, List<LeaseFence> fences, FenceWaits waits) {
        for (List<LeaseFence> part : FenceRows.split(fences)) {
            // The caller's deadline does not apply to the commits of its own lease
            Duration maxWait = part.stream().anyMatch(fence -> fence.hasCommitted)
                    ? MAX_WAIT
                    : Collections.min(List.of(MAX_WAIT, part.get(0).maxWait()));
            await(jdbc, part, waits, maxWait, FenceDialect.of(jdbc.dialect())::passAdvisoryLock);
        }
    }

    /** Holds the locks until the transaction has ended. */
    static void take(ThreadTransaction transaction, Session jdbc, List<LeaseFence> fences, FenceWaits waits) {
        FenceDialect dialect = FenceDialect.of(jdbc.dialect());
        Sql release = dialect.releaseAdvisoryLocks(
                fences.stream().map(fence -> fence.digest).toList());
        if (release != null) {
            Connection physical = DriverTransactionStatus.unwrap(jdbc.connection());
            transaction.register(new AfterEnd(() -> release(release, jdbc.connection(), physical)));
        }
        await(jdbc, fences, waits, MAX_WAIT, dialect::takeAdvisoryLock);
    }

    private static void await(
            Session jdbc, List<LeaseFence> fences, FenceWaits waits, Duration maxWait, Function<String, Sql> attempt) {
        Resource first = fences.get(0).lease.resource();
        Sql query = new Sql("select ").addEach(fences, " and ", fence -> attempt.apply(fence.digest));
        BooleanSupplier succeeds =
                () -> Boolean.TRUE.equals(jdbc.queryForObject(query.text(), Boolean.class, query.values()));
        if (FenceDialect.of(jdbc.dialect()).hasAdvisoryLocks()
                && !succeeds.getAsBoolean()
                && !waits.poll(first, maxWait, succeeds)) {
            throw new CannotAcquireLockException("Another transaction under the lock " + first
                    + (fences.size() > 1 ? " or one of " + (fences.size() - 1) + " more" : "")
                    + " has not ended in time. Repeat this transaction. " + FenceWaits.ADVICE);
        }
    }

    private static void release(Sql sql, Connection connection, Connection physical) {
        try {
            sql.executeOn(connection);
        } catch (SQLException failure) {
            Timeouts.abort(physical);
            log.warn("An advisory lock could not be released, so its connection was closed", failure);
        }
    }
}
