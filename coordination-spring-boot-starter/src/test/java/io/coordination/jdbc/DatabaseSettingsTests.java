package io.coordination.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.channel.Body;
import io.coordination.durable.Cursors.Changes;
import io.coordination.durable.DurableStore;
import io.coordination.durable.TopicLog.AddedMessage;
import io.coordination.jdbc.internal.transaction.TransactionTracker;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import io.coordination.lock.Ticket;
import io.coordination.state.SharedStates;
import io.coordination.state.StateManagers;
import io.coordination.time.Moment;
import io.coordination.work.internal.Headers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Verifies that the starter's statements behave the same under server and driver settings that applications commonly
 * use.
 */
@Tag("integration")
class DatabaseSettingsTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Resource seat = Resource.of("seat", UUID.randomUUID().toString());

    @AfterAll
    static void closeConnections() {
        JdbcTopicTables.closeConnections();
    }

    @ParameterizedTest
    @StoreSource({
        "POSTGRESQL, preferQueryMode=simple",
        "POSTGRESQL, stringtype=unspecified",
        "POSTGRESQL, prepareThreshold=-1",
        "POSTGRESQL, autosave=always",
        "POSTGRESQL, options=-c%20default_transaction_isolation=serializable",
        "POSTGRESQL, options=-c%20standard_conforming_strings=off",
        "POSTGRESQL, options=-c%20timezone=Asia/Kolkata%20-c%20datestyle=German",
        "MARIADB, sessionVariables=sql_mode='ANSI'",
        "MARIADB, sessionVariables=sql_mode=''",
        "MARIADB, sessionVariables=time_zone='+05:30'",
        "MARIADB, sessionVariables=tx_isolation='SERIALIZABLE'",
        "MARIADB, sessionVariables=innodb_snapshot_isolation=on",
        "MARIADB, useServerPrepStmts=true",
        "MARIADB, allowMultiQueries=true",
        "MARIADB, rewriteBatchedStatements=true",
        "MYSQL, sessionVariables=sql_mode='ANSI'",
        "MYSQL, sessionVariables=sql_mode=''",
        "MYSQL, sessionVariables=sql_mode='NO_BACKSLASH_ESCAPES'",
        "MYSQL, sessionVariables=transaction_isolation='SERIALIZABLE'",
        "MYSQL, connectionTimeZone=-08:00&forceConnectionTimeZoneToSession=true",
        "MYSQL, connectionCollation=utf8mb4_unicode_ci",
        "MYSQL, characterEncoding=latin1",
        "MYSQL, sslMode=REQUIRED",
        "MYSQL, useServerPrepStmts=true&cachePrepStmts=true&useLocalSessionState=true",
        "MYSQL, useCursorFetch=true&defaultFetchSize=10",
        "MYSQL, allowMultiQueries=true",
        "MYSQL, compensateOnDuplicateKeyUpdateCounts=true"
    })
    void worksWithServerSetting(RealDatabase database, String setting) throws Exception {
        String url = database.url() + "&" + setting;
        assertEverythingWorks(new DriverManagerDataSource(url));
        new JdbcTopicTables(database, "settings").clear();
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(url);
            pool.setMaximumPoolSize(1);
            try (var connections = JdbcTopicTables.ownConnectionsLike(pool)) {
                JdbcTopicTables tables = new JdbcTopicTables(pool, connections, "settings").prepared();
                assertCommittedMessagesReachTheLog(pool, tables.store());
            }
        }
    }

    /** In these modes, MariaDB assigns all columns simultaneously or treats an empty string as null. */
    @ParameterizedTest
    @ValueSource(strings = {"SIMULTANEOUS_ASSIGNMENT", "ORACLE", "EMPTY_STRING_IS_NULL"})
    void sqlModesThatBreakLockingAreRejected(String mode) throws Exception {
        DataSource dataSource =
                new DriverManagerDataSource(RealDatabase.MARIADB.url() + "&sessionVariables=sql_mode='" + mode + "'");
        assertEverythingExceptLocksWorks(dataSource);
        LockTable table = StoppedClock.newTable(RealDatabase.MARIADB.dataSource());

        assertThatThrownBy(() -> new JdbcLeaseStore(dataSource, table, TIMEOUT, null).check())
                .hasMessageContaining("sql_mode " + mode);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MODE=MySQL",
                "MODE=MySQL;DATABASE_TO_LOWER=TRUE;CASE_INSENSITIVE_IDENTIFIERS=TRUE",
                "MODE=MariaDB",
                "MODE=PostgreSQL",
                "MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH",
                "MODE=MSSQLServer",
                "MODE=DB2",
                "MODE=HSQLDB",
                "MODE=LEGACY",
                "MODE=STRICT",
                "DATABASE_TO_UPPER=false",
                "IGNORECASE=TRUE",
                "TIME ZONE=Asia/Kolkata"
            })
    void worksWithH2Setting(String setting) throws Exception {
        assertEverythingWorks(
                new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;" + setting));
    }

    @Test
    void h2OracleModeSupportsEverythingExceptLocks() throws Exception {
        assertEverythingExceptLocksWorks(
                new DriverManagerDataSource("jdbc:h2:mem:empty-texts;DB_CLOSE_DELAY=-1;MODE=Oracle"));
    }

    @Test
    @Tag("servers")
    void postgresqlGrantsAlwaysCommitSynchronously() {
        DataSource dataSource =
                new DriverManagerDataSource(RealDatabase.POSTGRESQL.url() + "&options=-c%20synchronous_commit=off");
        LockTable table = StoppedClock.newTable(dataSource);
        JdbcTemplate jdbc = new JdbcTemplate(dataSource);
        jdbc.execute(
                "create table flushes (setting text); create function note_flush() returns trigger language plpgsql as"
                        + " 'begin insert into flushes values (current_setting(''synchronous_commit'')); return null; end';"
                        + " create trigger noted after insert on " + table.name()
                        + " for each row execute function note_flush()");

        assertThatNoException()
                .isThrownBy(() -> new JdbcLeaseStore(dataSource, table, TIMEOUT, null).acquire(request("a", 1)));

        assertThat(jdbc.queryForList("select setting from flushes", String.class))
                .containsExactly("on");
        assertThat(storeWarning(dataSource)).isNull();
    }

    @ParameterizedTest
    @StoreSource({"MARIADB", "MYSQL"})
    void commitsWithoutFlushProduceAWarning(RealDatabase database) {
        assertThat(storeWarning(database.dataSource())).contains("innodb_flush_log_at_trx_commit is 0");
    }

    private static String storeWarning(DataSource dataSource) {
        return new JdbcLeaseStore(dataSource, new LockTable(LockTable.DEFAULT_NAME), TIMEOUT, null).warning();
    }

    private void assertEverythingWorks(DataSource dataSource) throws Exception {
        assertEverythingExceptLocksWorks(dataSource);
        assertLocksAreExclusive(new JdbcLeaseStore(dataSource, StoppedClock.newTable(dataSource), TIMEOUT, null));
    }

    private void assertEverythingExceptLocksWorks(DataSource dataSource) throws Exception {
        RealDatabase.runScript(dataSource, FenceTable.SCRIPT, sql -> sql);
        RealDatabase.runScript(dataSource, InboxTable.SCRIPT, sql -> sql);
        RealDatabase.runScript(dataSource, StateTable.SCRIPT, sql -> sql);
        assertStaleTokensAreRejected(dataSource);
        assertMessagesAreHandledOnce(dataSource);
        assertStatesPersist(dataSource);
    }

    private void assertLocksAreExclusive(JdbcLeaseStore store) throws Exception {
        store.check();
        AcquireAnswer first = store.acquire(request("a", 1));
        assertThat(first).isInstanceOf(AcquireAnswer.Granted.class);
        assertThat(store.acquire(request("b", 2))).isInstanceOf(AcquireAnswer.Busy.class);
        assertThat(store.renew(request("a", 1))).isInstanceOf(RenewAnswer.Renewed.class);
        store.release(seat, request("a", 1).ticket());
        assertThat(store.renew(request("a", 1))).isInstanceOf(RenewAnswer.NotHeld.class);
        AcquireAnswer second = store.acquire(request("b", 2));
        assertThat(second)
                .isInstanceOfSatisfying(
                        AcquireAnswer.Granted.class,
                        granted -> assertThat(granted.tokenBase())
                                .isGreaterThan(((AcquireAnswer.Granted) first).tokenBase()));
        assertThat(store.acquire(request("a", 3))).isInstanceOf(AcquireAnswer.Busy.class);
    }

    private LeaseRequest request(String node, long ticket) {
        ProcessId self = new ProcessId(node, 1);
        return new LeaseRequest(
                seat, new Ticket(ticket, self), Duration.ofHours(1), new Holder(self, "test"), new Moment(0, 0));
    }

    private void assertStaleTokensAreRejected(DataSource dataSource) {
        JdbcFencingGuard guard = new JdbcFencingGuard(dataSource);
        for (int token : new int[] {8, 9, 9}) {
            TransactionScenario.transaction(dataSource)
                    .executeWithoutResult(status -> guard.check(seat, new FencingToken(token)));
        }
        assertThatThrownBy(() -> TransactionScenario.transaction(dataSource)
                        .executeWithoutResult(status -> guard.check(seat, new FencingToken(8))))
                .isInstanceOf(StaleTokenException.class);
    }

    private void assertMessagesAreHandledOnce(DataSource dataSource) throws Exception {
        JdbcInbox inbox = new JdbcInbox(dataSource, new JdbcTransactionManager(dataSource), "here-" + seat.key());
        MessageId message = new MessageId(new ProcessId("there", 1), 1);
        assertThat(inbox.handleOnce("board", message, () -> {})).isTrue();
        assertThat(inbox.handleOnce("board", message, () -> {})).isFalse();
    }

    private static void assertCommittedMessagesReachTheLog(DataSource pool, DurableStore store) {
        JdbcTransactionManager manager = new JdbcTransactionManager(pool);
        TransactionTracker.attachTo(manager);
        TransactionTemplate transaction = new TransactionTemplate(manager);
        JdbcTemplate jdbc = new JdbcTemplate(pool);
        store.cursors().change("sales", progress -> new Changes(List.of(), List.of()));
        List<AddedMessage> published = new ArrayList<>();
        Consumer<String> publish = payload -> published.add(store.log()
                .append(new ProcessId("web", 1), "sales", Body.of(payload.getBytes(UTF_8)), Headers.NONE, () -> {}));

        transaction.executeWithoutResult(status -> publish.accept("with the commit"));
        transaction.executeWithoutResult(status -> {
            publish.accept("early");
            jdbc.execute("savepoint own");
            publish.accept("undone");
            jdbc.execute("rollback to savepoint own");
            publish.accept("last");
        });
        assertThat(published)
                .extracting(message -> message.isUndone().getAsBoolean())
                .containsExactly(false, false, true, false);
        transaction.executeWithoutResult(status -> {
            publish.accept("rolled back");
            status.setRollbackOnly();
        });

        store.log().assignPositions("sales", 9);
        assertThat(store.log().read("sales", 0, 9))
                .extracting(entry -> new String(entry.payload().bytes(), UTF_8))
                .containsExactly("with the commit", "early", "last");
    }

    private void assertStatesPersist(DataSource dataSource) throws Exception {
        for (boolean isFirst : new boolean[] {true, false}) {
            try (StateManagers managers = StateManagers.create()) {
                SharedStates states = new SharedStates(managers, new JdbcStateStore(dataSource));
                assertThat(states.of(CallersTransactionTests.ORDER, seat.key())
                                .fire("pay")
                                .isDone())
                        .isEqualTo(isFirst);
            }
        }
    }
}
