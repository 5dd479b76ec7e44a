package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.MySqlDialect;
import io.coordination.jdbc.internal.dialect.PostgresDialect;
import io.coordination.jdbc.internal.sql.Sql;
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

    static boolean existIn(Dialect dialect) {
        return dialect instanceof PostgresDialect || dialect instanceof MySqlDialect;
    }

    static void awaitCommits(Session jdbc, List<LeaseFence> fences, FenceWaits waits) {
        await(
                jdbc,
                fences,
                waits,
                fence -> jdbc.dialect() instanceof PostgresDialect
                        ? new Sql(
                                "case when pg_try_advisory_lock(?) then pg_advisory_unlock(?) else false end",
                                fence.advisoryKey(),
                                fence.advisoryKey())
                        : new Sql("if(get_lock(?, 1), release_lock(?), 0)", fence.digest, fence.digest));
    }

    /** On MariaDB and MySQL, the locks belong to the session, so they need {@link #release} even if this fails. */
    static void take(Session jdbc, List<LeaseFence> fences, FenceWaits waits) {
        await(
                jdbc,
                fences,
                waits,
                fence -> jdbc.dialect() instanceof PostgresDialect
                        ? new Sql("pg_try_advisory_xact_lock_shared(?)", fence.advisoryKey())
                        : new Sql("get_lock(?, 1)", fence.digest));
    }

    /** The wait is short, because the caller holds a connection of the pool. */
    private static void await(
            Session jdbc, List<LeaseFence> fences, FenceWaits waits, Function<LeaseFence, Sql> attempt) {
        for (LeaseFence fence : existIn(jdbc.dialect()) ? fences : List.<LeaseFence>of()) {
            Sql query = new Sql("select ").add(attempt.apply(fence));
            BooleanSupplier succeeds =
                    () -> Boolean.TRUE.equals(jdbc.queryForObject(query.text(), Boolean.class, query.values()));
            if (!succeeds.getAsBoolean() && !waits.poll(fence.lease.resource(), FenceDatabase.TIMEOUT, succeeds)) {
                throw new CannotAcquireLockException("Another transaction under the lock " + fence.lease.resource()
                        + " has not ended in time. Repeat this transaction. " + FenceWaits.ADVICE);
            }
        }
    }

    static void release(Connection connection, Connection physical, List<LeaseFence> fences) {
        try (PreparedStatement statement = connection.prepareStatement("select release_lock(?)")) {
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
