package io.coordination.jdbc;

import io.coordination.jdbc.ConnectionPool.Purpose;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Keeps leases in a database: PostgreSQL, MariaDB, MySQL or H2. Any number of leases are taken and released in one statement each, outside of the caller's transaction. Only the
 * clock of the database counts. After a fail-over it must be about the same. Give it {@link DedicatedConnections}, so that it never waits for the pool of the application.
 *
 * <p>The row of a released lock stays for a day, and its next token is larger. Without a row, tokens begin at the clock; see {@link #sweep}.
 *
 * <p>Threads: any. Blocking: until there is a connection and the database has answered. Failure: statements are repeated after a deadlock and the like; other
 * exceptions of the database reach the caller.
 */
public final class JdbcLeaseStore implements BlockingLeaseStore {

    private static final int SWEPT_AT_A_TIME = 500;

    private final OwnConnections database;
    private final LockTable table;
    private final @Nullable SharedWakeUps wakeUps;

    /** Null unless outsiders can read the wake-ups. */
    private final @Nullable WakeUpEncryption encryption;

    private final FailureIsolation isolation;
    private final AtomicReference<@Nullable LeaseProtocol> protocol = new AtomicReference<>();
    private volatile boolean isDurable;

    /**
     * A store with its own table.
     *
     * @param patience how long a statement may take
     * @param wakeUps tells waiters of a release; null if they have to ask again and again
     */
    public JdbcLeaseStore(DataSource dataSource, LockTable table, Duration patience, @Nullable SharedWakeUps wakeUps) {
        this.database = new OwnConnections(dataSource, patience, FeatureTables.of(table));
        this.table = table;
        this.wakeUps = wakeUps;
        this.encryption = wakeUps != null && wakeUps.isExposed() ? WakeUpEncryption.of(table, wakeUps) : null;
        this.isolation = new FailureIsolation(this::blocked, patience);
    }

    /**
     * Checks that locks work on the database of a connection. It needs no table.
     *
     * @throws IllegalStateException if they do not
     * @throws SQLException if the database does not answer
     */
    public static void checkDatabase(Connection connection) throws SQLException {
        JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
        Object unused = NetworkTimeout.during(connection, () -> {
            Dialect.of(jdbc).requireLocks(jdbc);
            return jdbc;
        });
    }

    /**
     * Checks that the table is there.
     *
     * @throws IllegalStateException if it is not, or locks do not work on this database
     * @throws SQLException if the database does not answer
     */
    public void check() throws SQLException {
        try {
            Object unused = database.run(jdbc -> protocol(jdbc).rows().read(jdbc, List.of("")));
        } catch (DataAccessException e) {
            // Also what the server says when the connection is made, such as that there is no such database
            RuntimeException explained = FeatureTables.of(table).refusal(e, "");
            if (explained == e && e.getCause() instanceof SQLException cause) {
                throw cause;
            }
            throw explained;
        }
    }

    @Override
    public AcquireAnswer acquire(LeaseRequest request) throws SQLException {
        return unwrapped(() -> acquireAll(List.of(request)).get(0));
    }

    @Override
    public AcquireAnswer.@Nullable Granted reacquire(Ticket released, LeaseRequest request) throws SQLException {
        return unwrapped(() ->
                        database.run(jdbc -> Optional.ofNullable(protocol(jdbc).reacquire(jdbc, released, request))))
                .orElse(null);
    }

    @Override
    public RenewAnswer renew(LeaseRequest request) throws SQLException {
        return unwrapped(() -> renewAll(List.of(request)).get(0));
    }

    @Override
    public void release(Resource resource, Ticket ticket) throws SQLException {
        Object unused = unwrapped(() -> releaseAll(List.of(new LeaseRelease(resource, ticket))));
    }

    @Override
    public LeaseBatches batches() {
        return new LeaseBatches() {
            @Override
            public List<CompletableFuture<AcquireAnswer>> acquire(List<LeaseRequest> requests) {
                return isolation.run(requests, LeaseRequest::resource, JdbcLeaseStore.this::acquireAll);
            }

            @Override
            public List<CompletableFuture<RenewAnswer>> renew(List<LeaseRequest> requests) {
                return isolation.run(requests, LeaseRequest::resource, JdbcLeaseStore.this::renewAll);
            }

            @Override
            public List<CompletableFuture<ReleaseAnswer>> release(List<LeaseRelease> releases) {
                return isolation.run(releases, LeaseRelease::resource, JdbcLeaseStore.this::releaseAll);
            }
        };
    }

    @Override
    public @Nullable String bottleneck() {
        return database.bottleneck();
    }

    /** Asks the database until it has once said that its commits are durable. */
    @Override
    public @Nullable String warning() {
        if (isDurable) {
            return null;
        }
        Optional<String> warning =
                database.run(jdbc -> Optional.ofNullable(Dialect.of(jdbc).durabilityWarning(jdbc)));
        isDurable = warning.isEmpty();
        return warning.orElse(null);
    }

    /**
     * {@return those of these locks that are free} One statement for each thousand.
     *
     * @throws SQLException if the database does not answer
     */
    public List<Resource> free(List<Resource> awaited) throws SQLException {
        if (awaited.isEmpty()) {
            return List.of();
        }
        Map<Resource, LeaseRow> rows =
                unwrapped(() -> database.run(jdbc -> protocol(jdbc).rows().readLocks(jdbc, awaited)));
        rows.values().removeIf(row -> !row.isHeld());
        return awaited.stream().filter(resource -> !rows.containsKey(resource)).toList();
    }

    /**
     * Removes the rows of locks that were not held for some time. The next token of such a lock is the present time. That is larger than all before, unless the
     * clock of the database is set back by more than {@code age}.
     *
     * @param age since they were last held
     * @return the number of rows
     * @throws SQLException if the database does not answer
     */
    public int sweep(Duration age) throws SQLException {
        int swept = 0;
        while (true) {
            List<String> ids =
                    unwrapped(() -> database.run(jdbc -> protocol(jdbc).rows().unused(jdbc, age, SWEPT_AT_A_TIME)));
            if (!ids.isEmpty()) {
                swept += unwrapped(
                        () -> database.run(jdbc -> protocol(jdbc).rows().deleteIfUnused(jdbc, ids, age)));
            }
            if (ids.size() < SWEPT_AT_A_TIME) {
                return swept;
            }
        }
    }

    private List<AcquireAnswer> acquireAll(List<LeaseRequest> requests) {
        return requests.stream().allMatch(request -> request.permit() == null)
                ? waking((jdbc, toSend) -> protocol(jdbc).acquire(jdbc, requests, toSend))
                : waking((jdbc, toSend) -> new PermitSearch(protocol(jdbc), jdbc, toSend).acquire(requests));
    }

    private List<RenewAnswer> renewAll(List<LeaseRequest> requests) {
        return database.run(Purpose.RENEWAL, jdbc -> protocol(jdbc).renew(jdbc, requests));
    }

    private List<ReleaseAnswer> releaseAll(List<LeaseRelease> releases) {
        return waking((jdbc, toSend) -> protocol(jdbc).release(jdbc, releases, toSend));
    }

    /** Sends the wake-ups after the connection is given back, as sending may need one. */
    private <T> T waking(BiFunction<JdbcTemplate, Set<WakeUp>, T> statements) {
        Set<WakeUp> toSend = new LinkedHashSet<>();
        try {
            return database.run(jdbc -> {
                if (encryption != null) {
                    // Before a ticket is in a row, so that this process can read the wake-up for it
                    encryption.readKeyIfNeeded(jdbc);
                }
                return statements.apply(jdbc, toSend);
            });
        } finally {
            if (wakeUps != null) {
                wakeUps.send(toSend.stream()
                        .map(encryption == null ? WakeUp::text : encryption::text)
                        .toList());
            }
        }
    }

    private Set<Resource> blocked(List<Resource> suspects) {
        return database.run(jdbc -> {
            LockRows rows = protocol(jdbc).rows();
            try {
                Set<String> blocked =
                        rows.blocked(jdbc, suspects.stream().map(rows::id).toList());
                return suspects.stream()
                        .filter(resource -> blocked.contains(rows.id(resource)))
                        .collect(Collectors.toSet());
            } catch (BadSqlGrammarException beforeSkipLocked) {
                // MariaDB before 10.6 and MySQL before 8
                return Set.of();
            }
        });
    }

    private LeaseProtocol protocol(JdbcTemplate jdbc) {
        if (protocol.get() == null) {
            LockRows rows = new LockRows(jdbc, table, encryption == null ? "" : LeaseRow.DECRYPTS);
            protocol.compareAndSet(null, new LeaseProtocol(rows, wakeUps));
        }
        return Objects.requireNonNull(protocol.get());
    }

    private static <T> T unwrapped(Supplier<T> statements) throws SQLException {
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
