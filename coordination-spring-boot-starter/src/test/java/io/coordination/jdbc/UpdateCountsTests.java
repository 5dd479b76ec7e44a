package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.jdbc.internal.message.LastUseRows;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import io.coordination.lock.Ticket;
import io.coordination.state.StoredState;
import io.coordination.time.Moment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;

/**
 * Tests with driver settings that change update counts: only changed rows are counted, or a batch reports no counts.
 */
@ParameterizedClass
@StoreSource({
    "MARIADB, useAffectedRows=true",
    "MARIADB, useBulkStmts=true&useServerPrepStmts=true",
    "MYSQL, useAffectedRows=true",
    "MYSQL, rewriteBatchedStatements=true&useServerPrepStmts=true",
    "POSTGRESQL, reWriteBatchedInserts=true"
})
@Tag("integration")
class UpdateCountsTests {

    private final String name = UUID.randomUUID().toString();
    private final Resource seat = Resource.of("seat", name);
    private final DataSource dataSource;

    UpdateCountsTests(RealDatabase database, String settings) {
        dataSource = new DriverManagerDataSource(database.url() + "&" + settings);
    }

    @Test
    void holderCanWriteTwiceWithSameToken() {
        JdbcFencingGuard guard = new JdbcFencingGuard(dataSource);
        for (int i = 0; i < 2; i++) {
            TransactionScenario.transaction(dataSource)
                    .executeWithoutResult(status -> guard.check(seat, new FencingToken(9)));
        }
        assertThatThrownBy(() -> TransactionScenario.transaction(dataSource)
                        .executeWithoutResult(status -> guard.check(seat, new FencingToken(8))))
                .isInstanceOf(StaleTokenException.class);
    }

    @Test
    void renewalSucceedsWhenNoRowChanges() throws SQLException {
        JdbcLeaseStore store = createLeaseStore();
        store.acquire(request("a", 1, 1_000));

        assertThat(store.renew(request("a", 1, 100))).isInstanceOf(RenewAnswer.Renewed.class);
        assertThat(store.acquire(request("a", 1, 100))).isInstanceOf(AcquireAnswer.Granted.class);
    }

    @Test
    void onlyHolderCanReacquire() throws Exception {
        JdbcLeaseStore store = createLeaseStore();
        store.acquire(request("a", 1, 100));

        assertThat(store.reacquire(request("a", 1, 100).ticket(), request("a", 2, 100)))
                .isNotNull();
        assertThat(store.reacquire(request("a", 1, 100).ticket(), request("a", 3, 100)))
                .isNull();
    }

    @Test
    void withdrawnWaiterIsSkippedDespiteRepeatedReleases() throws Exception {
        JdbcLeaseStore store = createLeaseStore();
        LeaseRequest holder = request("a", 1, 100);
        LeaseRequest withdrawn = request("b", 2, 100);
        LeaseRequest next = request("c", 3, 100);
        for (LeaseRequest request : List.of(holder, withdrawn, next)) {
            store.acquire(request);
        }

        for (LeaseRequest request : List.of(withdrawn, withdrawn, holder, holder)) {
            store.release(seat, request.ticket());
        }

        assertThat(store.acquire(next)).isInstanceOf(AcquireAnswer.Granted.class);
        assertThat(store.acquire(request("a", 4, 100))).isInstanceOf(AcquireAnswer.Busy.class);
    }

    @Test
    void stateIsReplacedOnlyWithMatchingStamp() {
        RealDatabase.runScript(dataSource, StateTable.SCRIPT, sql -> sql);
        JdbcStateStore states = new JdbcStateStore(dataSource);

        assertThat(states.replace("order", name, "", state("first"))).isTrue();
        assertThat(states.replace("order", name, "", state("first"))).isFalse();
        assertThat(states.replace("order", name, "first", state("second"))).isTrue();
        assertThat(states.replace("order", name, "first", state("second"))).isFalse();
    }

    @Test
    void inboxAcceptsEachNumberOnce() throws Exception {
        JdbcInbox inbox = new JdbcInbox(dataSource, new JdbcTransactionManager(dataSource), name);
        ProcessId sender = new ProcessId("b", 1);

        for (long number = 1; number <= 2; number++) {
            assertThat(inbox.handleOnce("board", new MessageId(sender, number), () -> {}))
                    .isTrue();
            assertThat(inbox.handleOnce("board", new MessageId(sender, number), () -> {}))
                    .isFalse();
            assertThat(inbox.handleOnce("board", new MessageId(sender, 1), () -> {}))
                    .isFalse();
        }
    }

    @Test
    void cleanupRenewsAndDeletesInboxRow() throws Exception {
        JdbcInbox inbox = new JdbcInbox(dataSource, new JdbcTransactionManager(dataSource), name);
        inbox.handleOnce("board", new MessageId(new ProcessId("b", 1), 1), () -> {});
        InboxCleanup cleanup = new InboxCleanup(inbox, name, name, new ProcessId(name, 1), List::of);
        cleanup.recordNewRows();
        cleanup.renewOwnRows();

        LastUseRows lastUseRows = new LastUseRows(inbox.highWaterMarks.get(0), name, name);
        lastUseRows.forEachWithReceiver(name, lastUseRows::delete);

        assertThat(inbox.senders()).isEmpty();
    }

    @Test
    void reregisteredProcessIsListedOnce() {
        JdbcRegistry registry =
                new JdbcRegistry(dataSource, StoppedClock.newTable(dataSource), "shop", Duration.ofSeconds(30));
        for (int i = 0; i < 2; i++) {
            registry.put("1a", new ProcessId("a", 1), "", Duration.ofMinutes(1));
        }

        assertThat(registry.list()).hasSize(1);
    }

    private JdbcLeaseStore createLeaseStore() {
        return new JdbcLeaseStore(dataSource, StoppedClock.newTable(dataSource), Duration.ofSeconds(30), null);
    }

    private static StoredState state(String stamp) {
        return new StoredState("PAID", 1, 0, "pay", stamp, "", null);
    }

    private LeaseRequest request(String node, long ticket, int seconds) {
        ProcessId self = new ProcessId(node, 1);
        return new LeaseRequest(
                seat,
                new Ticket(1_700_000_000_000_000L + ticket, self),
                Duration.ofSeconds(seconds),
                new Holder(self, "test"),
                new Moment(0, 0));
    }
}
