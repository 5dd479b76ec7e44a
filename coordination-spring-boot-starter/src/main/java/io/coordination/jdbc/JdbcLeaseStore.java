package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.jdbc.internal.connection.Connections.Purpose;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.SeveralWriters;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.fence.GrantRaiser;
import io.coordination.jdbc.internal.lock.FailureIsolation;
import io.coordination.jdbc.internal.lock.LeaseProtocol;
import io.coordination.jdbc.internal.lock.LeaseRow;
import io.coordination.jdbc.internal.lock.LockDialect;
import io.coordination.jdbc.internal.lock.LockRows;
import io.coordination.jdbc.internal.lock.PermitSearch;
import io.coordination.jdbc.internal.lock.WakeUp;
import io.coordination.jdbc.internal.lock.WakeUpEncryption;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.RowSweep;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.LeaseBatches;
import io.coordination.lock.LeaseRelease;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.lock.Ticket;
import io.coordination.lock.internal.RequestDeadline;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;

/**
 * Stores leases in a PostgreSQL, MariaDB, MySQL or H2 database. A single statement acquires or releases any number of
 * leases, outside the caller's transaction. Only the database clock is used, so it must be about the same after a
 * failover. Give the store its own data source, so that it never waits for the application's pool.
 *
 * <p>The row of a released lock is kept for some time, and the next token of that lock is higher. If there is no row,
 * tokens start at the current time; see {@link #sweep}.
 *
 * <p>Thread-safe. A call blocks until a connection is available and the database has responded. Statements are retried
 * after a deadlock or a similar failure; other database exceptions are propagated to the caller.
 */
public final class JdbcLeaseStore implements BlockingLeaseStore {

    private static final int MAX_LATE_ATTEMPTS = 3;

    private final Database database;
    private final LockTable table;
    private final TableSet tables;
    private final @Nullable SharedWakeUps wakeUps;

    /** Null unless third parties can read the wake-up notifications. */
    private final @Nullable WakeUpEncryption encryption;

    private final FailureIsolation failureIsolation;
    private final RequestDeadline deadline;
    private final GrantRaiser raiser;
    private final AtomicReference<@Nullable LeaseProtocol> protocol = new AtomicReference<>();
    private volatile boolean hasSafeSettings;

    /**
     * Creates a store that uses the given table.
     *
     * @param timeout the maximum duration of a statement
     * @param wakeUps notifies waiters of a release, or {@code null} if waiters must poll
     */
    public JdbcLeaseStore(DataSource dataSource, LockTable table, Duration timeout, @Nullable SharedWakeUps wakeUps) {
        this(dataSource, table, timeout, wakeUps, new GrantRaiser());
    }

    /**
     * Creates a store whose grants also raise the tokens of fenced locks.
     *
     * @hidden
     */
    @Internal
    public JdbcLeaseStore(
            DataSource dataSource,
            LockTable table,
            Duration timeout,
            @Nullable SharedWakeUps wakeUps,
            GrantRaiser raiser) {
        this.raiser = raiser;
        this.tables = new TableSet(Feature.LOCK, table.name());
        this.database = tables.in(dataSource, timeout);
        this.table = table;
        this.deadline = new RequestDeadline(timeout, System::nanoTime);
        this.wakeUps = wakeUps;
        this.encryption = wakeUps != null && wakeUps.isExposed() ? WakeUpEncryption.of(table, wakeUps) : null;
        this.failureIsolation = new FailureIsolation(this::lockedRows, timeout);
    }

    /**
     * Checks that the database behind a connection supports locks. The table does not need to exist.
     *
     * @throws IllegalStateException if locks are not supported
     * @throws SQLException if the database does not respond
     */
    public static void checkDatabase(Connection connection) throws SQLException {
        unwrapSqlException(() -> Session.onCallers(connection, jdbc -> {
            jdbc.dialect().requireLockSupport(jdbc);
            return jdbc;
        }));
    }

    /**
     * Checks that the table exists.
     *
     * @throws IllegalStateException if the table is missing, or the database does not support locks
     * @throws SQLException if the database does not respond
     */
    public void check() throws SQLException {
        unwrapSqlException(() -> {
            tables.require(database, "", jdbc -> protocol(jdbc).rows().read(jdbc, List.of("")));
            return true;
        });
    }

    @Override
    public AcquireAnswer acquire(LeaseRequest request) throws SQLException {
        return unwrapSqlException(() -> acquireAll(List.of(request)).get(0));
    }

    @Override
    public AcquireAnswer.@Nullable Granted reacquire(Ticket released, LeaseRequest request) throws SQLException {
        return unwrapSqlException(() -> repeatIfLate(() ->
                        database.call(jdbc -> Optional.ofNullable(protocol(jdbc).reacquire(jdbc, released, request)))))
                .orElse(null);
    }

    @Override
    public RenewAnswer renew(LeaseRequest request) throws SQLException {
        return unwrapSqlException(() -> renewAll(List.of(request)).get(0));
    }

    @Override
    public void release(Resource resource, Ticket ticket) throws SQLException {
        unwrapSqlException(() -> releaseAll(List.of(new LeaseRelease(resource, ticket))));
    }

    @Override
    public LeaseBatches batches() {
        return new LeaseBatches() {
            @Override
            public List<CompletableFuture<AcquireAnswer>> acquire(List<LeaseRequest> requests) {
                return failureIsolation.run(requests, LeaseRequest::resource, JdbcLeaseStore.this::acquireAll);
            }

            @Override
            public List<CompletableFuture<RenewAnswer>> renew(List<LeaseRequest> requests) {
                return failureIsolation.run(requests, LeaseRequest::resource, JdbcLeaseStore.this::renewAll);
            }

            @Override
            public List<CompletableFuture<ReleaseAnswer>> release(List<LeaseRelease> releases) {
                return failureIsolation.run(releases, LeaseRelease::resource, JdbcLeaseStore.this::releaseAll);
            }
        };
    }

    @Override
    public @Nullable String bottleneck() {
        return database.describeBottleneck();
    }

    /** Queries the database on each call until its settings are safe for locks. */
    @Override
    public @Nullable String warning() {
        if (hasSafeSettings) {
            return null;
        }
        Optional<String> warning = database.call(jdbc -> Stream.of(
                        Optional.ofNullable(LockDialect.of(jdbc.dialect()).durabilityWarning(jdbc)),
                        SeveralWriters.find(jdbc.dialect(), jdbc).flatMap(SeveralWriters::staleReadWarning))
                .flatMap(Optional::stream)
                .reduce((first, second) -> first + " " + second));
        hasSafeSettings = warning.isEmpty();
        return warning.orElse(null);
    }

    /**
     * {@return the given locks that are currently free} Runs one statement per 1,000 locks.
     *
     * @throws SQLException if the database does not respond
     */
    public List<Resource> free(List<Resource> awaited) throws SQLException {
        return without(awaited, LeaseRow::isHeld);
    }

    /**
     * {@return the given locks that are free, and not reserved for another process}
     *
     * @hidden
     */
    @Internal
    public List<Resource> availableTo(ProcessId process, List<Resource> awaited) throws SQLException {
        return without(awaited, row -> row.isHeld() || row.isReservedAgainst(process.toString()));
    }

    private List<Resource> without(List<Resource> awaited, Predicate<LeaseRow> isExcluded) throws SQLException {
        if (awaited.isEmpty()) {
            return List.of();
        }
        Map<Resource, LeaseRow> rows = unwrapSqlException(
                () -> database.call(jdbc -> protocol(jdbc).rows().readLocks(jdbc, awaited)));
        rows.values().removeIf(isExcluded.negate());
        return awaited.stream().filter(resource -> !rows.containsKey(resource)).toList();
    }

    /**
     * Deletes the rows of locks that have not been held for some time. The next token of such a lock is the current
     * time, which is higher than all earlier tokens unless the database clock is set back by more than {@code age}.
     *
     * @param age the minimum time since a lock was last held
     * @return the number of deleted rows
     * @throws SQLException if the database does not respond
     */
    public int sweep(Duration age) throws SQLException {
        return unwrapSqlException(
                new RowSweep(database, table.name(), dialect -> LockRows.unusedCondition(dialect, age))::run);
    }

    /**
     * {@return whether the table has at least this number of rows}
     *
     * @hidden
     */
    @Internal
    public boolean hasRows(int rows) {
        return RowSweep.hasRows(database, table.name(), rows);
    }

    private List<AcquireAnswer> acquireAll(List<LeaseRequest> requests) {
        List<AcquireAnswer> answers = repeatIfLate(() -> requests.stream().allMatch(request -> request.permit() == null)
                ? runAndSendWakeUps((jdbc, toSend) -> protocol(jdbc).acquire(jdbc, requests, toSend))
                : runAndSendWakeUps(
                        (jdbc, toSend) -> new PermitSearch(protocol(jdbc), jdbc, toSend).acquire(requests)));
        answers.forEach(deadline::onAnswer);
        return answers;
    }

    private List<RenewAnswer> renewAll(List<LeaseRequest> requests) {
        return repeatIfLate(
                () -> database.call(Purpose.RENEWAL, jdbc -> protocol(jdbc).renew(jdbc, requests)));
    }

    /** The database reports a missed {@link RequestDeadline} as an overflow. */
    private <T> T repeatIfLate(Supplier<T> statements) {
        for (int attempt = 1; ; attempt++) {
            try {
                return statements.get();
            } catch (DataAccessException failure) {
                if (attempt == MAX_LATE_ATTEMPTS || !SqlErrors.isNumericOverflow(failure)) {
                    throw failure;
                }
                deadline.onRefused();
            }
        }
    }

    private List<ReleaseAnswer> releaseAll(List<LeaseRelease> releases) {
        return runAndSendWakeUps((jdbc, toSend) -> protocol(jdbc).release(jdbc, releases, toSend));
    }

    /**
     * Runs the statements, and sends the wake-ups after the connection has been released, because sending may need a
     * connection too.
     */
    private <T> T runAndSendWakeUps(BiFunction<Session, Set<WakeUp>, T> statements) {
        Set<WakeUp> toSend = new LinkedHashSet<>();
        try {
            return database.call(jdbc -> {
                if (encryption != null) {
                    // Read the key before a ticket is written to a row, so that this process can decrypt the wake-up
                    // for that ticket
                    encryption.readKeyIfNeeded(jdbc);
                }
                return statements.apply(jdbc, toSend);
            });
        } finally {
            if (wakeUps != null && !toSend.isEmpty()) {
                wakeUps.send(toSend.stream()
                        .map(encryption == null ? WakeUp::text : encryption::text)
                        .toList());
            }
        }
    }

    private Set<Resource> lockedRows(List<Resource> candidates) {
        return database.call(jdbc -> {
            LockRows rows = protocol(jdbc).rows();
            try {
                Set<String> lockedIds =
                        rows.blockedIds(jdbc, candidates.stream().map(rows::id).toList());
                return candidates.stream()
                        .filter(resource -> lockedIds.contains(rows.id(resource)))
                        .collect(Collectors.toSet());
            } catch (BadSqlGrammarException skipLockedUnsupported) {
                // MariaDB before 10.6 and MySQL before 8 do not support SKIP LOCKED
                return Set.of();
            }
        });
    }

    private LeaseProtocol protocol(Session jdbc) {
        if (protocol.get() == null) {
            LockRows rows = new LockRows(jdbc, table, encryption == null ? "" : LeaseRow.DECRYPTION_MARKER, deadline);
            protocol.compareAndSet(null, new LeaseProtocol(rows, wakeUps, raiser));
        }
        return Objects.requireNonNull(protocol.get());
    }

    private static <T> T unwrapSqlException(Supplier<T> statements) throws SQLException {
        try {
            return statements.get();
        } catch (DataAccessException e) {
            if (e.getCause() instanceof SQLException cause) {
                throw cause;
            }
            throw e;
        }
    }
}
