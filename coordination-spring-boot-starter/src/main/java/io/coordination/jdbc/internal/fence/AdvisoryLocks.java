package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.DriverTransactionStatus;
import io.coordination.jdbc.internal.dialect.FenceDialect;
import io.coordination.jdbc.internal.sql.Sql;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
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

    private AdvisoryLocks() {}

    static void awaitCommits(Session jdbc, List<LeaseFence> fences, FenceWaits waits) {
        await(jdbc, fences, waits, FenceDialect.of(jdbc.dialect())::passAdvisoryLock);
    }

    /** Holds the locks until the transaction has ended. */
    static void take(ThreadTransaction transaction, Session jdbc, List<LeaseFence> fences, FenceWaits waits) {
        FenceDialect dialect = FenceDialect.of(jdbc.dialect());
        String release = dialect.releaseAdvisoryLock();
        if (release != null) {
            Connection physical = DriverTransactionStatus.unwrap(jdbc.connection());
            transaction.register(new AfterEnd(() -> release(release, jdbc.connection(), physical, fences)));
        }
        await(jdbc, fences, waits, dialect::takeAdvisoryLock);
    }

    /** The wait is short, because the caller holds a connection of the pool. */
    private static void await(Session jdbc, List<LeaseFence> fences, FenceWaits waits, Function<String, Sql> attempt) {
        for (LeaseFence fence : FenceDialect.of(jdbc.dialect()).hasAdvisoryLocks() ? fences : List.<LeaseFence>of()) {
            Sql query = attempt.apply(fence.digest);
            BooleanSupplier succeeds =
                    () -> Boolean.TRUE.equals(jdbc.queryForObject(query.text(), Boolean.class, query.values()));
            if (!succeeds.getAsBoolean() && !waits.poll(fence.lease.resource(), FenceDatabase.TIMEOUT, succeeds)) {
                throw new CannotAcquireLockException("Another transaction under the lock " + fence.lease.resource()
                        + " has not ended in time. Repeat this transaction. " + FenceWaits.ADVICE);
            }
        }
    }

    private static void release(String sql, Connection connection, Connection physical, List<LeaseFence> fences) {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (LeaseFence fence : fences) {
                statement.setString(1, fence.digest);
                statement.execute();
            }
        } catch (SQLException failure) {
            try {
                physical.abort(Runnable::run);
            } catch (SQLException alreadyClosed) {
                failure.addSuppressed(alreadyClosed);
            }
            log.warn("An advisory lock could not be released, so its connection was closed", failure);
        }
    }
}
