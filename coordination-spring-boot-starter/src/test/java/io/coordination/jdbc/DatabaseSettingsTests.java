package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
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
import java.time.Duration;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;

/** Settings of servers and drivers that applications have, and under which our statements mean the same. */
class DatabaseSettingsTests {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Resource seat = Resource.of("seat", UUID.randomUUID().toString());

    @ParameterizedTest
    @ValueSource(
            strings = {
                "preferQueryMode=simple",
                "stringtype=unspecified",
                "prepareThreshold=-1",
                "autosave=always",
                "options=-c%20default_transaction_isolation=serializable",
                "options=-c%20standard_conforming_strings=off",
                "options=-c%20timezone=Asia/Kolkata%20-c%20datestyle=German"
            })
    void ofPostgres(String setting) throws Exception {
        String url = ((PGSimpleDataSource) RealDatabase.POSTGRESQL.unpooled()).getURL();
        everythingWorks(new DriverManagerDataSource(url + "&user=postgres&" + setting));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sessionVariables=sql_mode='ANSI'",
                "sessionVariables=sql_mode=''",
                "sessionVariables=time_zone='+05:30'",
                "sessionVariables=tx_isolation='SERIALIZABLE'",
                "sessionVariables=innodb_snapshot_isolation=on",
                "useServerPrepStmts=true",
                "allowMultiQueries=true",
                "rewriteBatchedStatements=true"
            })
    void ofMariaDb(String setting) throws Exception {
        String url = ((MariaDbDataSource) RealDatabase.MARIADB.unpooled()).getUrl();
        everythingWorks(new DriverManagerDataSource(url + "&" + setting));
    }

    /** MariaDB then changes all columns at once, or takes an empty text for null. */
    @ParameterizedTest
    @ValueSource(strings = {"SIMULTANEOUS_ASSIGNMENT", "ORACLE", "EMPTY_STRING_IS_NULL"})
    void thatChangeWhatALockMeansAreRefused(String mode) throws Exception {
        String url = ((MariaDbDataSource) RealDatabase.MARIADB.unpooled()).getUrl();
        DataSource data = new DriverManagerDataSource(url + "&sessionVariables=sql_mode='" + mode + "'");
        everythingButLocksWorks(data);
        LockTable table = StoppedClock.newTable(RealDatabase.MARIADB.dataSource());

        assertThatThrownBy(() -> new JdbcLeaseStore(data, table, PATIENCE, null).check())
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
    void ofH2(String setting) throws Exception {
        everythingWorks(
                new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;" + setting));
    }

    @Test
    void ofH2ThatTakeAnEmptyTextForNull() throws Exception {
        everythingButLocksWorks(new DriverManagerDataSource("jdbc:h2:mem:empty-texts;DB_CLOSE_DELAY=-1;MODE=Oracle"));
    }

    @Test
    void grantsWaitForTheDiskWhateverPostgresqlIsSetTo() {
        DataSource data = new DriverManagerDataSource(((PGSimpleDataSource) RealDatabase.POSTGRESQL.unpooled()).getURL()
                + "&user=postgres&options=-c%20synchronous_commit=off");
        LockTable table = StoppedClock.newTable(data);
        JdbcTemplate jdbc = new JdbcTemplate(data);
        jdbc.execute(
                "create table flushes (setting text); create function note_flush() returns trigger language plpgsql as"
                        + " 'begin insert into flushes values (current_setting(''synchronous_commit'')); return null; end';"
                        + " create trigger noted after insert on " + table.name()
                        + " for each row execute function note_flush()");

        assertThatNoException()
                .isThrownBy(() -> new JdbcLeaseStore(data, table, PATIENCE, null).acquire(request("a", 1)));

        assertThat(jdbc.queryForList("select setting from flushes", String.class))
                .containsExactly("on");
        assertThat(warning(data)).isNull();
    }

    @Test
    void commitsOfMariaDbThatDoNotWaitForTheDiskAreReported() {
        assertThat(warning(RealDatabase.MARIADB.dataSource())).contains("innodb_flush_log_at_trx_commit is 0");
    }

    private static String warning(DataSource data) {
        return new JdbcLeaseStore(data, new LockTable(LockTable.DEFAULT_NAME), PATIENCE, null).warning();
    }

    private void everythingWorks(DataSource data) throws Exception {
        everythingButLocksWorks(data);
        locksAreHeldByOne(new JdbcLeaseStore(data, StoppedClock.newTable(data), PATIENCE, null));
    }

    private void everythingButLocksWorks(DataSource data) throws Exception {
        RealDatabase.run(data, FenceTable.SCRIPT, sql -> sql);
        RealDatabase.run(data, InboxTable.SCRIPT, sql -> sql);
        RealDatabase.run(data, StateTable.SCRIPT, sql -> sql);
        oldTokensAreRefused(data);
        messagesAreHandledOnce(data);
        statesStay(data);
    }

    private void locksAreHeldByOne(JdbcLeaseStore store) throws Exception {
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

    private void oldTokensAreRefused(DataSource data) {
        JdbcFencingGuard guard = new JdbcFencingGuard(data);
        for (int token : new int[] {8, 9, 9}) {
            Place.transaction(data).executeWithoutResult(status -> guard.check(seat, new FencingToken(token)));
        }
        assertThatThrownBy(() ->
                        Place.transaction(data).executeWithoutResult(status -> guard.check(seat, new FencingToken(8))))
                .isInstanceOf(StaleTokenException.class);
    }

    private void messagesAreHandledOnce(DataSource data) throws Exception {
        JdbcInbox inbox = new JdbcInbox(data, new JdbcTransactionManager(data), "here-" + seat.key());
        MessageId message = new MessageId(new ProcessId("there", 1), 1);
        assertThat(inbox.handleOnce("board", message, () -> {})).isTrue();
        assertThat(inbox.handleOnce("board", message, () -> {})).isFalse();
    }

    private void statesStay(DataSource data) throws Exception {
        for (boolean isFirst : new boolean[] {true, false}) {
            try (StateManagers managers = StateManagers.create()) {
                SharedStates states = new SharedStates(managers, new JdbcStateStore(data));
                assertThat(states.of(CallersTransactionTests.ORDER, seat.key())
                                .fire("pay")
                                .isDone())
                        .isEqualTo(isFirst);
            }
        }
    }
}
