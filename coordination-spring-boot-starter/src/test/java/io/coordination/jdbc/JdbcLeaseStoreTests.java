package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.time.Moment;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;

/** Tests for {@link JdbcLeaseStore} that use the real clock of each database. */
@ParameterizedClass
@StoreSource
@Tag("integration")
class JdbcLeaseStoreTests {

    private static final Resource SEAT = Resource.of("seat", "12");
    private static final Duration LEASE = Duration.ofMinutes(1);
    private static final AtomicLong TICKETS = new AtomicLong(1_700_000_000_000_000L);

    private final RealDatabase database;
    private final DataSource pool;
    private final LockTable table;
    private final JdbcLeaseStore store;

    JdbcLeaseStoreTests(RealDatabase database) {
        this.database = database;
        this.pool = database.dataSource();
        this.table = StoppedClock.newTable(pool);
        this.store = new JdbcLeaseStore(pool, table, Duration.ofSeconds(30), null);
    }

    @Test
    void databaseClockIsIndependentOfSessionTimeZone() throws SQLException {
        for (String zone : new String[] {"UTC", "America/New_York", "Asia/Tokyo"}) {
            try (Connection connection = pool.getConnection()) {
                setTimeZone(connection, zone);
                long before = currentTimeMicros();
                long now = queryDatabaseTime(connection);
                assertThat(now).as(zone).isBetween(before - 1_000_000, currentTimeMicros() + 1_000_000);
                setTimeZone(connection, "UTC");
            }
        }
    }

    @Test
    void storeIgnoresCallersTransaction() throws Exception {
        JdbcTransactionManager transactionManager = new JdbcTransactionManager(pool);
        TransactionStatus transaction = transactionManager.getTransaction(TransactionDefinition.withDefaults());
        try {
            long transactionStart = queryDatabaseTime(DataSourceUtils.getConnection(pool));
            while (currentTimeMicros() < transactionStart + 20_000) {
                Thread.onSpinWait();
            }

            AcquireAnswer.Granted granted = (AcquireAnswer.Granted) store.acquire(request());

            assertThat(granted.tokenBase()).isGreaterThanOrEqualTo(transactionStart + 20_000 - 1_000);
        } finally {
            transactionManager.rollback(transaction);
        }
        assertThat(store.acquire(request()))
                .as("the lock is held although the transaction was rolled back")
                .isInstanceOf(AcquireAnswer.Busy.class);
    }

    @Test
    void applicationClockIsIgnored() throws Exception {
        LeaseRequest hourAhead =
                request(new Moment(0, currentTimeMicros() + Duration.ofHours(1).toNanos() / 1_000));
        LeaseRequest hourBehind =
                request(new Moment(0, currentTimeMicros() - Duration.ofHours(1).toNanos() / 1_000));
        assertThat(store.acquire(hourBehind)).isInstanceOf(AcquireAnswer.Granted.class);
        assertThat(store.acquire(hourAhead)).isInstanceOf(AcquireAnswer.Busy.class);
        store.release(SEAT, hourBehind.ticket());
        assertThat(store.acquire(hourAhead)).isInstanceOf(AcquireAnswer.Granted.class);
    }

    @Test
    void tokensKeepIncreasingAfterUnusedRowsAreSwept() throws Exception {
        LeaseRequest old = request();
        LeaseRequest held = new LeaseRequest(Resource.named("held"), ticket(), LEASE, old.holder(), old.sentAt());
        long tokenBase = ((AcquireAnswer.Granted) store.acquire(old)).tokenBase();
        store.acquire(held);
        store.release(SEAT, old.ticket());

        assertThat(store.sweep(Duration.ofDays(1))).isZero();
        int swept = store.sweep(Duration.ZERO);

        assertThat(swept).isEqualTo(1);
        assertThat(store.renew(held)).isInstanceOf(RenewAnswer.Renewed.class);
        assertThat(((AcquireAnswer.Granted) store.acquire(request())).tokenBase())
                .isGreaterThan(tokenBase);
    }

    @Test
    void holderAndResourceAreHumanReadable() throws Exception {
        store.acquire(request());
        assertThat(new JdbcTemplate(pool)
                        .queryForMap("select lock_name, lock_key, thread from " + table.name() + " where owner <> ''")
                        .values())
                .containsExactly("seat", "12", "test?thread");
    }

    private static LeaseRequest request() {
        return request(new Moment(0, currentTimeMicros()));
    }

    private static LeaseRequest request(Moment sentAt) {
        Ticket ticket = ticket();
        return new LeaseRequest(SEAT, ticket, LEASE, new Holder(ticket.owner(), "test\nthread"), sentAt);
    }

    private static Ticket ticket() {
        return new Ticket(TICKETS.incrementAndGet(), new ProcessId("a", 1));
    }

    private static long currentTimeMicros() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    }

    private long queryDatabaseTime(Connection connection) throws SQLException {
        String nowExpression = Dialect.of(connection).now();
        try (PreparedStatement select = connection.prepareStatement("select " + nowExpression);
                ResultSet row = select.executeQuery()) {
            row.next();
            return row.getLong(1);
        }
    }

    private void setTimeZone(Connection connection, String zone) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(
                    switch (database) {
                        // Use an offset, because named zones require the time zone tables to be loaded
                        case MARIADB, MYSQL -> "set time_zone = '" + offset(zone) + "'";
                        default -> "set time zone '" + zone + "'";
                    });
        }
    }

    private static String offset(String zone) {
        String offset =
                java.time.ZoneId.of(zone).getRules().getOffset(Instant.now()).getId();
        return offset.equals("Z") ? "+00:00" : offset;
    }
}
