package io.coordination.spring.internal.fence;

import static io.coordination.spring.internal.fence.ProgramRun.onOtherThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.annotation.WithLock;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.jdbc.StoreSource;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseFrame;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import io.coordination.spring.internal.fence.FencingRulesTests.Accounts;
import io.coordination.spring.internal.transaction.Entities.Account;
import io.coordination.spring.internal.transaction.Entities.Card;
import io.coordination.spring.internal.transaction.ObservedDataSource;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import io.coordination.spring.internal.web.ServletRefusals;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.StringUtils;

/** Programs that are correct without fencing stay correct with it. */
@ParameterizedClass
@StoreSource(
        value = {"POSTGRESQL", "MARIADB", "MYSQL"},
        embeddedOnly = "POSTGRESQL")
@Tag("integration")
class HarmlessFencingTests {

    private static DataSource database;
    private static HikariDataSource pool;
    private static ObservedDataSource observed;
    private static Shop shop;

    @Parameter
    Server server;

    private final long id = shop.createAccount();
    private final Resource resource = Resource.of("account", Long.toString(id));
    private final Accounts accounts = shop.bean(Accounts.class);
    private final DistributedLockManager locks = shop.bean(DistributedLockManager.class);

    @BeforeParameterizedClassInvocation
    static void start(Server server) {
        database = server.createDatabase();
        pool = Shop.pool(database);
        observed = new ObservedDataSource(pool);
        shop = new Shop(observed, database, Access.JPA, List.of(Accounts.class, Announced.class));
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        shop.close();
        pool.close();
    }

    private void deposit() {
        FencingRulesTests.deposit(shop, id);
    }

    @Test
    void holderThatHasLostItsLeaseBlocksNobody() {
        assertThatExceptionOfType(LeaseLostException.class)
                .isThrownBy(() -> accounts.run(
                        id,
                        () -> shop.deposit(id, () -> {
                            locks.revoke(resource);
                            onOtherThread(this::deposit);
                        })));

        assertThat(shop.committedBalance(id)).isOne();
    }

    @Test
    void lostGroupIsStaleIfAnyKeyHasALaterHolder() throws InterruptedException {
        try (Lease group = locks.acquireAll(List.of(Resource.of("account", "0"), resource))) {
            group.byResource().keySet().forEach(locks::revoke);
            assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> shop.inTransaction(() -> {}));

            onOtherThread(this::deposit);

            assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> shop.inTransaction(() -> {}));
        }
    }

    @Test
    void waitForALockedRowEndsWithTheCallersWait() throws Exception {
        deposit();
        LockOptions once = locks.optionsFor(resource).withWaitAtMost(Duration.ZERO);
        try (Connection paused = database.getConnection();
                Statement statement = paused.createStatement()) {
            String row = shop.outside.queryForObject(
                    "select id from coordination_fence where lock_key = ?", String.class, resource.key());
            paused.setAutoCommit(false);
            statement.execute("update coordination_fence set token = token where id = '" + row + "'");

            assertThat(locks.tryAcquire(resource, once)).isEmpty();
            assertThat(server.hasWaitingStatement(shop.outside)).isFalse();
            FencingRulesTests.deposit(shop, shop.createAccount());
        }
        deposit();
        assertThat(shop.committedBalance(id)).isEqualTo(2);
    }

    @Test
    void transactionKeepsALockFromCodeWhileMyBatisHoldsItsWritesBack() {
        ProgramWriter batch = ProgramWriter.all(shop).stream()
                .filter(ProgramWriter::isBuffered)
                .findFirst()
                .orElseThrow();
        LockOptions once = locks.optionsFor(resource).withWaitAtMost(Duration.ZERO);

        shop.inTransaction(() -> {
            shop.locked(resource, () -> batch.mapper().insert(id, 1));

            assertThat(locks.acquireAsync(resource, once))
                    .failsWithin(Duration.ofMinutes(1))
                    .withThrowableThat()
                    .withCauseInstanceOf(LockNotAcquiredException.class);
        });
    }

    @Test
    void transactionKeepsALockFromCodeOnlyIfItHasWrittenUnderIt() {
        Runnable write = () -> shop.jdbc.update("update account set visits = visits + 1 where id = ?", id);
        for (Runnable change : List.of(write, () -> shop.deposit(id, () -> {}))) {
            shop.inTransaction(() -> {
                write.run();
                shop.locked(resource, () -> shop.jdbc.queryForList("select * from coupon"));
                onOtherThread(() -> shop.locked(resource, () -> {}));

                shop.locked(resource, change);
                assertThat(isHeld()).isTrue();
                shop.locked(resource, change);
            });
            assertThat(isHeld()).isFalse();
        }
    }

    private boolean isHeld() {
        return shop.hasRow("coordination_lock where lock_key = ? and owner <> ''", resource.key());
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void transactionsBetweenManyLocksDoNotCheckThemAll(CapturedOutput output) {
        TransactionTemplate inner = shop.transaction(TransactionDefinition.ISOLATION_DEFAULT);
        inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        AtomicInteger checkedRows = new AtomicInteger();
        // A check of several rows names each of them three times
        observed.listener.set(sql -> checkedRows.addAndGet(StringUtils.countOccurrencesOf(sql, "when ? then") / 3));
        shop.inTransaction(() -> {
            for (int i = 0; i < 40; i++) {
                accounts.run(Shop.newId(), () -> inner.executeWithoutResult(status -> {}));
            }
        });
        observed.listener.remove();

        assertThat(checkedRows).hasValueBetween(80, 160);
        assertThat(output.getAll()).containsOnlyOnce("acquire it there again");
    }

    @Test
    void versionThatWasReadUnderTheLockIsStillChecked() {
        shop.outside.update("insert into card (id) values (?)", id);
        Runnable endRequest = shop.openInView();
        try {
            assertThatExceptionOfType(OptimisticLockingFailureException.class)
                    .isThrownBy(() -> shop.locked(resource, () -> {
                        Card card = shop.entities().find(Card.class, id);
                        shop.outside.update("update card set balance = 50, version = 1 where id = ?", id);
                        shop.inTransaction(() -> card.balance = 1);
                    }));
        } finally {
            endRequest.run();
        }
    }

    @Test
    void staleEntityDoesNotOverwriteAWriteInAutoCommit() {
        Throwable refusal = catchThrowable(() -> shop.inTransaction(() -> {
            shop.entities().find(Account.class, id);
            onOtherThread(() ->
                    shop.locked(resource, () -> shop.jdbc.update("update account set balance = 50 where id = ?", id)));
            deposit();
        }));

        assertThat(shop.committedBalance(id)).isEqualTo(refusal == null ? 51 : 50);
    }

    @Test
    void guardKeepsTheLastGeneratedKeyAndBlocksNoOtherTransactionOfItsLease() {
        String lastKey = server == Server.POSTGRESQL ? "select 7" : "select last_insert_id(%s)";
        accounts.run(id, () -> {
            shop.jdbc.execute(lastKey.replace("%s", "7"));
            Lease lease = locks.current().orElseThrow();
            shop.bean(JdbcFencingGuard.class).check(lease);
            onOtherThread(() -> {
                LeaseFrame frame = lease.enter();
                shop.inTransaction(() -> {});
                frame.close();
            });
            accounts.runInNewTransaction(id, () -> shop.deposit(id, () -> {}));

            assertThat(shop.jdbc.queryForObject(lastKey.replace("%s", ""), Integer.class))
                    .isEqualTo(7);
        });
        assertThat(shop.committedBalance(id)).isOne();
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void refusalOfAnOldSnapshotIsAnnouncedAndAnsweredWithAConflict(CapturedOutput output) {
        TransactionTemplate snapshot = shop.transaction(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        snapshot.executeWithoutResult(status -> shop.bean(Announced.class).run());
        assertThat(output.getAll()).doesNotContain("Announced.run");

        snapshot.executeWithoutResult(status -> {
            shop.jdbc.queryForList("select * from account");
            shop.bean(Announced.class).run();
            assertThat(output.getAll())
                    .containsPattern("Announced.run .*spring.datasource.hikari.transaction-isolation");

            onOtherThread(() -> IntStream.range(0, 10).forEach(i -> accounts.export(() -> {})));
            accounts.export(() -> {});

            onOtherThread(this::deposit);
            MockHttpServletResponse response = new MockHttpServletResponse();
            new ServletRefusals(new DefaultListableBeanFactory())
                    .resolveException(
                            new MockHttpServletRequest(), response, null, (Exception) catchThrowable(this::deposit));
            assertThat(response.getStatus()).isEqualTo(409);
            assertThat(response.getHeader("Retry-After")).isEqualTo("1");
        });
    }

    static class Announced {

        @WithLock
        public void run() {}
    }
}
