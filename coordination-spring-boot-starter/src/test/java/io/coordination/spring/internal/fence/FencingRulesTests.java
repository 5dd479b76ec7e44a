package io.coordination.spring.internal.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.annotation.WithLock;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.jdbc.StoreSource;
import io.coordination.jdbc.internal.fence.FenceDatabase;
import io.coordination.jdbc.internal.fence.FenceWaits;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import io.coordination.spring.actuate.Diagnosis;
import io.coordination.spring.actuate.LockReleaseEndpoint;
import io.coordination.spring.actuate.LockTotals;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests which transactions are fenced, and what fencing does to their snapshots and to its table. */
@ParameterizedClass
@StoreSource(embeddedOnly = "POSTGRESQL")
@Tag("integration")
class FencingRulesTests {

    private static DataSource database;
    private static Shop shop;

    @Parameter
    Server server;

    @BeforeParameterizedClassInvocation
    static void start(Server server) {
        database = server.createDatabase();
        shop = Shop.start(database, Access.JDBC, List.of(Accounts.class));
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        shop.close();
    }

    @BeforeEach
    void deleteFences() {
        shop.outside.update("delete from coordination_fence");
    }

    static class Accounts {
        @WithLock(name = "account", key = "#p0")
        @Transactional
        public void run(long id, Runnable work) {
            work.run();
        }

        @WithLock(name = "account", key = "#p0")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void runInNewTransaction(long id, Runnable work) {
            work.run();
        }

        @WithLock(name = "reader", key = "#p0")
        @Transactional(readOnly = true)
        public void read(long id, Runnable work) {
            work.run();
        }

        @WithLock(name = "export", permits = 2)
        @Transactional
        public void export(Runnable work) {
            work.run();
        }
    }

    static void deposit(Shop shop, long id) {
        shop.bean(Accounts.class).run(id, () -> shop.deposit(id, () -> {}));
    }

    static List<String> fencedNames(Shop shop) {
        return shop.outside.queryForList("select lock_name from coordination_fence", String.class);
    }

    @Test
    void defaultsV2FenceEachTransactionThatWrites() {
        long id = shop.createAccount();
        Accounts accounts = shop.bean(Accounts.class);

        accounts.read(id, () -> shop.jdbc.queryForList("select * from account"));
        deleteFences();

        // An inner transaction must not wait for the fence of the outer one
        TransactionTemplate inner = shop.transaction(TransactionDefinition.ISOLATION_DEFAULT);
        inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        accounts.run(id, () -> inner.executeWithoutResult(status -> deposit(shop, id)));
        assertThat(shop.committedBalance(id)).isOne();
        assertThat(fencedNames(shop)).containsExactly("account");

        // Holders of different permits do not fence each other
        accounts.export(() ->
                CompletableFuture.runAsync(() -> accounts.export(() -> {})).join());
        assertThat(fencedNames(shop)).hasSize(3);
    }

    @Test
    void oldSnapshotFailsOnlyIfAnotherHolderHasCommitted() {
        verifyOldSnapshots(shop);
    }

    @Test
    void routerUsesTheTableOfItsDefaultDatabase() {
        try (HikariDataSource pool = Shop.pool(database);
                Shop routed = new Shop(Shop.route(pool, pool), database, Access.JDBC, List.of(Accounts.class))) {
            verifyOldSnapshots(routed);
        }
    }

    private void verifyOldSnapshots(Shop shop) {
        TransactionTemplate snapshot = shop.transaction(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        long id = shop.createAccount();
        long otherId = shop.createAccount();
        // In the first round, the lock has no row yet
        for (int round = 1; round <= 2; round++) {
            assertThatExceptionOfType(ConcurrencyFailureException.class)
                    .isThrownBy(() -> snapshot.executeWithoutResult(status -> {
                        shop.jdbc.queryForList("select * from account");
                        CompletableFuture.runAsync(() -> deposit(shop, id)).join();
                        deposit(shop, id);
                    }))
                    // H2 has a snapshot for each table, so there the update fails
                    .withMessageContaining(server == Server.H2 ? "update account" : "Repeat the transaction");

            snapshot.executeWithoutResult(status -> {
                shop.jdbc.queryForList("select * from account");
                CompletableFuture.runAsync(() -> deposit(shop, otherId)).join();
                deposit(shop, id);
                deposit(shop, id);
            });
            assertThat(shop.committedBalance(id)).isEqualTo(3 * round);
        }
    }

    @Test
    void transactionOfAnOldHolderDoesNotBegin() {
        long id = shop.createAccount();
        deposit(shop, id);
        shop.outside.update("update coordination_fence set token = ?", Long.MAX_VALUE);
        Accounts accounts = shop.bean(Accounts.class);
        AtomicInteger calls = new AtomicInteger();

        assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> accounts.run(id, calls::incrementAndGet));
        shop.inTransaction(() -> {
            assertThatExceptionOfType(StaleTokenException.class)
                    .isThrownBy(() -> accounts.runInNewTransaction(id, calls::incrementAndGet));
            shop.deposit(id, () -> {});
        });

        assertThat(calls).hasValue(0);
        assertThat(shop.committedBalance(id)).isEqualTo(2);
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
        Shop.await(() -> shop.bean(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections() == 0);
    }

    /** On MariaDB, MySQL and H2, such a statement commits the transaction, and so lets the next holder in. */
    @Test
    void holderIsStillFencedAfterItHasTruncatedATable() {
        long id = shop.createAccount();

        assertThatExceptionOfType(StaleTokenException.class)
                .isThrownBy(() -> shop.bean(Accounts.class).run(id, () -> {
                    shop.jdbc.execute("truncate table coupon");
                    shop.deposit(id, () -> shop.outside.update("update coordination_fence set token = token + 1"));
                }));

        assertThat(shop.committedBalance(id)).isZero();
    }

    @Test
    void forcedReleaseStopsTheTransactionsOfTheHolder() throws InterruptedException {
        DistributedLockManager locks = shop.bean(DistributedLockManager.class);
        LockReleaseEndpoint endpoint =
                new LockReleaseEndpoint(locks, List.of(shop.bean(JdbcFencingGuard.class)), event -> {});
        long id = shop.createAccount();

        try (Lease lease = locks.acquire(Resource.named("stuck"))) {
            shop.inTransaction(() -> shop.deposit(id, () -> {}));
            CompletableFuture.runAsync(() -> endpoint.release(lease.resource().name(), null, SecurityContext.NONE))
                    .join();

            assertThatExceptionOfType(StaleTokenException.class)
                    .isThrownBy(() -> shop.inTransaction(() -> shop.deposit(id, () -> {})));
        }

        assertThat(shop.committedBalance(id)).isOne();
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void waitForAnAbandonedTransactionIsReported(CapturedOutput output) throws SQLException {
        long id = shop.createAccount();
        Runnable fenced = () -> deposit(shop, id);
        Runnable guarded = () -> shop.inTransaction(
                () -> shop.bean(JdbcFencingGuard.class).check(Resource.named("guarded"), new FencingToken(7)));
        fenced.run();
        guarded.run();
        long blockedBefore = shop.bean(FenceWaits.class).blockedCount();
        CompletableFuture<Void> calls;

        try (Connection abandoned = database.getConnection();
                Statement statement = abandoned.createStatement()) {
            abandoned.setAutoCommit(false);
            statement.executeUpdate("update coordination_fence set token = token");
            Executor newThread = task -> new Thread(task).start();
            calls = CompletableFuture.allOf(
                    CompletableFuture.runAsync(fenced, newThread), CompletableFuture.runAsync(guarded, newThread));

            Shop.await(() -> output.getAll().contains("fencing check of \"")
                    && problems().size() == 2);
            assertThat(problems()).anyMatch(problem -> problem.startsWith("The fencing check of account on"));
            abandoned.rollback();
        }

        calls.join();
        assertThat(shop.committedBalance(id)).isEqualTo(2);
        Shop.await(() -> problems().isEmpty());
        assertThat(shop.bean(FenceWaits.class).blockedCount()).isEqualTo(blockedBefore + 2);
    }

    private List<String> problems() {
        Diagnosis diagnosis = Diagnosis.of(shop.beans(), Duration.ofSeconds(5));
        return diagnosis.findings(LockTotals.of(List.of())).stream()
                .map(Diagnosis.Finding::sentence)
                .toList();
    }

    @Test
    void rowsAreDeletedADayAfterTheirLastUse() {
        long unused = shop.createAccount();
        long used = shop.createAccount();
        deposit(shop, unused);
        deposit(shop, used);
        shop.inTransaction(
                () -> shop.bean(JdbcFencingGuard.class).check(Resource.of("guarded", "by hand"), new FencingToken(7)));
        shop.outside.update(
                "update coordination_fence set used_at = used_at - ?",
                Duration.ofHours(25).toMillis());
        deposit(shop, used);

        shop.bean(FenceDatabase.class).sweep();

        assertThat(shop.outside.queryForList("select lock_key from coordination_fence", String.class))
                .containsExactlyInAnyOrder(Long.toString(used), "by hand");
        deposit(shop, unused);
        assertThat(shop.committedBalance(unused)).isEqualTo(2);
    }
}
