package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.jdbc.internal.connection.BorrowedConnections;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.connection.Priority;
import io.coordination.jdbc.internal.connection.RequestBatcher;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.operation.JournalChanges;
import io.coordination.jdbc.internal.operation.JournalInserts;
import io.coordination.jdbc.internal.operation.JournalQueries;
import io.coordination.jdbc.internal.operation.JournalTables;
import io.coordination.jdbc.internal.operation.JournalTransaction;
import io.coordination.jdbc.internal.operation.OrphanedEnds;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.jdbc.internal.transaction.CallersTransaction;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionTracker;
import io.coordination.journal.Change;
import io.coordination.journal.End;
import io.coordination.journal.Intent;
import io.coordination.journal.Journal;
import io.coordination.journal.JournalSettings;
import io.coordination.journal.Progress;
import io.coordination.journal.StoredStep;
import io.coordination.lock.Resource;
import io.coordination.runtime.Workers;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.work.internal.Headers;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * Stores the journal of durable operations in the database that the application's transactions use. The journal uses
 * the starter's own connections, so that an exhausted pool delays neither the recording of steps nor the renewal of the
 * journal's lease. Concurrent calls of the same kind are batched into one statement.
 *
 * <p>Thread-safe.
 *
 * @hidden
 */
@Internal
public final class JdbcJournal implements Journal, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    private static final int BATCH_SIZE = 200;
    private static final int READ_BATCH_SIZE = 32;

    /** A batch of large values must fit into one MariaDB packet. */
    private static final int MAX_BATCH_BYTES = 8 << 20;

    /** An escaped character takes up to three times its size in UTF-8. */
    private static final int ESCAPE_FACTOR = 3;

    private final WarningLimit warning = new WarningLimit();
    private final OwnConnections.Share connections;
    private final CallersTransaction transaction;

    private final JournalTables tables;
    private final JournalInserts inserts;
    private final JournalChanges changes;
    private final JournalQueries queries;
    private final OrphanedEnds orphanedEnds;
    private final RequestBatcher<Map.Entry<String, Duration>, Boolean> renewals;
    private final RequestBatcher<JournalInserts.OwnedIntent, String> intents;
    private final RequestBatcher<End, End> successes;

    /** Batched separately from successes, because aborts may wait for the transaction of a paused owner. */
    private final RequestBatcher<End, End> aborts;

    private final RequestBatcher<JournalQueries.Range, List<StoredStep>> reads;
    private final RequestBatcher<Collection<Resource>, List<String>> lockReads;
    private final RequestBatcher<JournalChanges.ProgressUpdate, Boolean> progressUpdates;
    private final RequestBatcher<List<Change>, Boolean> writes;
    private final RequestBatcher<String, Optional<String>> callIdReads;
    private final RequestBatcher<String, Boolean> commitProbes;

    /**
     * Creates the journal without opening a connection.
     *
     * @param transactions the transaction manager, on which a listener is registered so that its commits can include
     *     the outcome of a step; {@code null} if the application has no unique transaction manager
     */
    public JdbcJournal(
            DataSource dataSource,
            @Nullable PlatformTransactionManager transactions,
            JournalTable table,
            String nodeId,
            JournalSettings settings) {

        if (transactions instanceof ConfigurableTransactionManager configurable) {
            TransactionTracker.attachTo(configurable);
        }
        OwnConnections own = OwnConnections.of(dataSource);
        connections = own.share(
                        Priority.CALLER,
                        table.name(),
                        reason -> log.warn(
                                "Durable operations cannot open dedicated connections and use the application's pool instead: {}. While that pool is exhausted, no durable operation can start. Make the pool larger than the number of concurrent transactions.",
                                reason))
                .retain();
        transaction = new CallersTransaction(own, new TableSet(Feature.OPERATION, table.name()));
        tables = new JournalTables(table, nodeId, own, connections);
        inserts = new JournalInserts(tables);
        changes = new JournalChanges(tables, settings.retention());
        queries = new JournalQueries(tables);
        orphanedEnds = new OrphanedEnds(tables);
        Executor workers = Workers.onDemand("coordination-journal");
        int size = Math.min(
                BATCH_SIZE, MAX_BATCH_BYTES / (ESCAPE_FACTOR * settings.maximumSize() + 4 * Headers.MAX_BYTES));
        renewals = new RequestBatcher<>(workers, Integer.MAX_VALUE, batch -> {
            Set.copyOf(batch).forEach(lease -> changes.renew(lease.getKey(), lease.getValue()));
            return lease -> true;
        });
        intents = new RequestBatcher<>(workers, size, inserts::insertIntents);
        successes = new RequestBatcher<>(workers, size, inserts::insertEnds);
        aborts = new RequestBatcher<>(workers, size, inserts::insertEnds);
        reads = new RequestBatcher<>(workers, READ_BATCH_SIZE, queries::findSteps);
        lockReads = new RequestBatcher<>(workers, BATCH_SIZE, queries::findAttemptsHoldingLocks);
        callIdReads = new RequestBatcher<>(workers, BATCH_SIZE, batch -> {
            Map<String, String> stepIdsByCallId =
                    tables.runSeparately(Commit.MAY_BE_LOST, statements -> inserts.queryHolders(statements, batch));
            return callId -> Optional.ofNullable(stepIdsByCallId.get(callId));
        });
        commitProbes = new RequestBatcher<>(workers, 1, batch -> {
            inserts.awaitEnd(batch.get(0));
            return stepId -> true;
        });
        progressUpdates = new RequestBatcher<>(workers, READ_BATCH_SIZE, changes::replace);
        writes = new RequestBatcher<>(workers, BATCH_SIZE, batch -> {
            changes.write(batch.stream().flatMap(List::stream).toList());
            return written -> true;
        });
    }

    /**
     * Checks the database and the tables.
     *
     * @throws IllegalStateException if they cannot be used
     * @throws DataAccessException if the database does not respond
     */
    public void check() {
        tables.verifySchema();
    }

    /**
     * {@return the number of open operations without a live owner, by name} Null if the tables are missing, or no process uses them. Needs no
     * journal, and blocks for a connection of the pool.
     */
    public static @Nullable Map<String, Long> findAbandoned(DataSource dataSource, JournalTable table) {
        JournalTables tables =
                new JournalTables(table, "", OwnConnections.of(dataSource), BorrowedConnections.ofStore(dataSource));
        JournalQueries queries = new JournalQueries(tables);
        if (!tables.exist()) {
            return null;
        }
        Map<String, Long> counts = queries.countAbandoned();
        return counts.isEmpty() && !queries.hasOwners() ? null : counts;
    }

    @Override
    public void renew(String owner, Duration lease) {
        renewals.send(Map.entry(owner, lease));
    }

    @Override
    public String begin(Intent intent, String owner) {
        return intents.send(new JournalInserts.OwnedIntent(intent, owner));
    }

    @Override
    public @Nullable String findStepId(String name, String operationId) {
        return callIdReads.send(tables.rows.callId(name, operationId)).orElse(null);
    }

    @Override
    public @Nullable End end(End end) {
        try {
            return (end.isSuccess() ? successes : aborts).send(end);
        } catch (DataAccessException failure) {
            if (SqlErrors.isLockConflict(failure)) {
                return null;
            }
            throw failure;
        }
    }

    @Override
    public boolean isEnding(String stepId) {
        try {
            commitProbes.send(stepId);
            return false;
        } catch (DataAccessException failure) {
            if (SqlErrors.isLockConflict(failure)) {
                return true;
            }
            throw failure;
        }
    }

    @Override
    public @Nullable Transaction transaction() {
        return JournalTransaction.current(transaction, inserts, this::isReachedBy);
    }

    private boolean isReachedBy(Session caller) {
        boolean isReached = tables.location.isReachedBy(caller);
        if (!isReached && warning.once()) {
            log.warn(
                    "A durable operation records its success after its transaction instead of with it, so a crash in"
                            + " between undoes the committed work. The reason is that {}",
                    tables.location.describeUnreached());
        }
        return isReached;
    }

    @Override
    public void flushEntitiesIn(@Nullable Object result) {
        ThreadTransaction open = ThreadTransaction.open();
        if (open != null) {
            open.flushIfEntitiesIn(result);
        }
    }

    @Override
    public @Nullable StoredStep step(String stepId) {
        return reads.send(new JournalQueries.Range(stepId, stepId)).stream()
                .findFirst()
                .orElse(null);
    }

    @Override
    public List<StoredStep> steps(String attempt) {
        return reads.send(
                new JournalQueries.Range(Intent.stepIdOf(attempt, 0), Intent.stepIdOf(attempt, Intent.MAX_POSITION)));
    }

    @Override
    public boolean replace(String rootId, Progress expected, Progress next) {
        return progressUpdates.send(new JournalChanges.ProgressUpdate(rootId, expected, next));
    }

    @Override
    public void write(List<Change> stepChanges) {
        if (!stepChanges.isEmpty()) {
            writes.send(stepChanges);
        }
    }

    @Override
    public List<String> attemptsHoldingLocks(Collection<Resource> locks) {
        return lockReads.send(locks);
    }

    @Override
    public Map<String, String> due(Progress.State state, String owner, String after, int maximum) {
        return queries.findDue(state, owner, after, maximum);
    }

    @Override
    public Statistics survey() {
        return queries.statistics();
    }

    @Override
    public List<String> stuck(int maximum) {
        return queries.findStuck(maximum);
    }

    @Override
    public boolean cleanUp() {
        write(queries.findOrphanedSteps().stream()
                .map(step -> new Change(step.intent(), Change.Kind.DELETE))
                .toList());
        return changes.cleanUp(orphanedEnds.findInNextPage());
    }

    @Override
    public void close() {
        connections.close();
    }
}
