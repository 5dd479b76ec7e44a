package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.internal.connection.CallersTransaction;
import io.coordination.jdbc.internal.connection.KnownDataSources;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.jdbc.internal.sql.Sql;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionConnection;
import io.coordination.lock.Lease;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.support.TransactionSynchronization;

/**
 * Fences a transaction without a table. The database's own lock makes the transactions of all holders run one after
 * another, so none of them reads before its predecessor has ended.
 */
final class AdvisoryLocks implements TransactionSynchronization, PriorityOrdered {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    private final Connection connection;
    private final Connection physicalConnection;

    /** The statements that release the locks that belong to the session rather than to the transaction. */
    private final List<Sql> releases = new ArrayList<>();

    private AdvisoryLocks(TransactionConnection connection) {
        this.connection = connection.get();
        this.physicalConnection = connection.physical();
    }

    /** Returns false if the database has no such locks. */
    static boolean lock(
            ThreadTransaction transaction,
            TransactionConnection connection,
            CallersTransaction statements,
            String application,
            List<Lease> leases) {
        for (Lease lease : leases) {
            String digest = TableFormat.digest(List.of(
                    application, lease.resource().name(), lease.resource().key()));
            Dialect dialect = statements.runInside(Session::dialect);
            if (!statements.runInside(jdbc -> dialect.takeAdvisoryLock(jdbc, digest))) {
                return false;
            }
            Sql release = dialect.releaseAdvisoryLock(digest);
            if (release != null) {
                transaction
                        .attribute(AdvisoryLocks.class, owner -> {
                            AdvisoryLocks created = new AdvisoryLocks(connection);
                            owner.register(created);
                            return created;
                        })
                        .releases
                        .add(release);
            }
        }
        return true;
    }

    static void warnIfRoutedLazily(TransactionConnection connection) {
        if (TransactionConnection.isUnusedLazyProxy(connection.get())
                && KnownDataSources.isRouted(connection.dataSource())
                && HAS_WARNED.compareAndSet(false, true)) {
            log.warn(
                    "A fenced lock makes a lazy, routed DataSource choose its database as soon as the transaction and the"
                            + " lock are both there. Choose the tenant before that, or set fenced = false for methods that choose"
                            + " it later. This is logged once.");
        }
    }

    /** Runs early, because a later callback may begin another transaction under the same lease. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE + 1;
    }

    @Override
    public void afterCommit() {
        release();
    }

    @Override
    public void afterCompletion(int status) {
        release();
    }

    private void release() {
        try {
            for (Sql release : releases) {
                try (PreparedStatement statement = connection.prepareStatement(release.text())) {
                    statement.setObject(1, release.values()[0]);
                    statement.execute();
                }
            }
        } catch (SQLException failure) {
            log.warn(
                    "The database lock of a fenced transaction could not be released, so its connection is closed",
                    failure);
            abortConnection();
        } finally {
            releases.clear();
        }
    }

    private void abortConnection() {
        try {
            physicalConnection.abort(Runnable::run);
        } catch (SQLException alreadyClosed) {
            log.debug("The connection could not be closed", alreadyClosed);
        }
    }
}
