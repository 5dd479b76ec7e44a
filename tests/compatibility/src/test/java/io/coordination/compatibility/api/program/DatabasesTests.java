package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.jdbc.FenceTable;
import io.coordination.jdbc.InboxTable;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.jdbc.JdbcInbox;
import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.jdbc.JdbcStateStore;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.PostgresWakeUps;
import io.coordination.jdbc.StateTable;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.lock.StaleTokenException;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.state.SharedStateStore;
import io.coordination.test.SharedStateStoreContract;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Uses locks, fencing, inboxes and states in a database, without auto-configuration. */
class DatabasesTests {

    private static final Resource SEAT = Resource.of("seat", "A-12");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final EmbeddedDatabase database = new EmbeddedDatabaseBuilder()
            .setType(EmbeddedDatabaseType.H2)
            .generateUniqueName(true)
            .addScripts(FenceTable.SCRIPT, InboxTable.SCRIPT, LockTable.SCRIPT, StateTable.SCRIPT)
            .build();
    private final JdbcTransactionManager transactionManager = new JdbcTransactionManager(database);
    private final TransactionTemplate transaction = new TransactionTemplate(transactionManager);

    @AfterEach
    void close() {
        database.shutdown();
    }

    @Test
    void locksAreStoredInDatabaseAndWritesAreFenced() throws Exception {
        SystemTimeSource timeSource = new SystemTimeSource();
        LockTable table = new LockTable(LockTable.DEFAULT_NAME);
        JdbcLeaseStore leaseStore = new JdbcLeaseStore(database, new LockTable(table.name()), TIMEOUT, null);
        JdbcFencingGuard guard = new JdbcFencingGuard(database);
        leaseStore.check();
        try (SystemScheduler scheduler = new SystemScheduler(timeSource);
                ThreadedLeaseStore store = new ThreadedLeaseStore(leaseStore, "rows", TIMEOUT, timeSource, scheduler);
                DistributedLockManager locks =
                        new LockManagerBuilder().store(store).build();
                Lease lease = locks.acquire(SEAT)) {
            transaction.executeWithoutResult(status -> guard.check(lease));
            guard.shutOut(SEAT, lease.token());
            assertThatExceptionOfType(StaleTokenException.class)
                    .isThrownBy(() -> transaction.executeWithoutResult(lateStatus -> guard.check(SEAT, lease.token())));
        }
        assertThat(leaseStore.sweep(Duration.ofDays(1))).isZero();
        FenceTable fences = new FenceTable(FenceTable.DEFAULT_NAME);
        transaction.executeWithoutResult(status -> new JdbcFencingGuard(database, new FenceTable(fences.name()))
                .check(SEAT, new FencingToken(Long.MAX_VALUE)));
    }

    @Test
    void messageIsHandledOnce() throws Exception {
        MessageId message = new MessageId(new ProcessId("box-b", 1), 1);
        List<String> handled = new ArrayList<>();
        JdbcInbox inbox = new JdbcInbox(database, transactionManager, "box-a");
        InboxTable table = new InboxTable(InboxTable.DEFAULT_NAME);
        JdbcInbox inboxOnSameTable = new JdbcInbox(database, transactionManager, "box-a", new InboxTable(table.name()));

        assertThat(inbox.handleOnce("board", message, () -> handled.add("sold")))
                .isTrue();
        assertThat(inboxOnSameTable.handleOnce("board", message, () -> handled.add("again")))
                .isFalse();
        inbox.forget(message.sender());

        assertThat(inboxOnSameTable.handleOnce("board", message, () -> handled.add("forgotten")))
                .isTrue();
        assertThat(handled).containsExactly("sold", "forgotten");
    }

    @Nested
    class States extends SharedStateStoreContract {

        @Override
        protected SharedStateStore store() {
            return new JdbcStateStore(database);
        }
    }

    @Test
    void statesCanUseCustomTable() {
        StateTable table = new StateTable(StateTable.DEFAULT_NAME);
        assertThat(new JdbcStateStore(database, new StateTable(table.name())).load("order", "17"))
                .isNull();
    }

    /** Checks only the signature, because the constructor requires a PostgreSQL server. */
    private interface WakeUpsFactory {
        PostgresWakeUps create(DataSource database, ProcessId self, Duration timeout);
    }

    @Test
    void postgresWakeUpsSignatureIsUnchanged() {
        WakeUpsFactory factory = PostgresWakeUps::new;
        Function<PostgresWakeUps, SharedWakeUps> wakeUps = PostgresWakeUps::wakeUps;
        assertThat(factory).isNotNull();
        assertThat(wakeUps).isNotNull();
    }
}
