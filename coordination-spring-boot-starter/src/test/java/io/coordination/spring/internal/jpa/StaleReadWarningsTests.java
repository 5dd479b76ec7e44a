package io.coordination.spring.internal.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.jpa.Model.Audited;
import io.coordination.spring.internal.jpa.Model.Wallet;
import org.aopalliance.intercept.MethodInterceptor;
import org.hibernate.Session;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests the warnings about stale reads. Each warning is logged only once per calling method, so most tests acquire the
 * lock in the test method itself.
 */
@ExtendWith({Bank.CloseApplications.class, OutputCaptureExtension.class})
@Tag("system")
class StaleReadWarningsTests {

    private static final String STALE_DATA_WARNING = "may read stale data";
    private static final String SNAPSHOT_WARNING = "may already have taken its snapshot";

    private final Bank bank = Bank.forDatabase(Database.MARIADB);
    private final long id = bank.wallet();

    private void executeQuery() {
        bank.entityManager.createQuery("select count(*) from Wallet").getSingleResult();
    }

    @Test
    void changedEntityIsReportedOncePerMethod(CapturedOutput log) throws Exception {
        for (int i = 0; i < 2; i++) {
            bank.runInRequest(() -> {
                bank.findWallet(id).balance++;
                bank.withCommittedWallet(id, wallet -> wallet.balance += 10);
                createPaymentsProxy().first();
            });
            bank.runInRequest(() -> {
                bank.findWallet(id).tags.add("changed");
                bank.withCommittedWallet(id, wallet -> wallet.tags.add("tag " + Bank.newId()));
                createPaymentsProxy().second();
            });
        }
        assertThat(log)
                .containsOnlyOnce("Payments.first may read stale data under the lock wallet. The attribute balance of "
                        + Wallet.class.getName())
                .containsOnlyOnce("Payments.second may read stale data under the lock wallet. The collection")
                .contains("Change it only inside the lock.");
    }

    interface Payments {
        @WithLock(name = "wallet")
        default void first() {}

        @WithLock(name = "wallet")
        default void second() {}
    }

    /** Returns a JDK proxy with application advice around the lock. */
    private Payments createPaymentsProxy() {
        ProxyFactory proxy = new ProxyFactory(new Payments() {});
        proxy.addAdvice((MethodInterceptor) call -> call.proceed());
        proxy.addAdvisors(((Advised) bank.service).getAdvisors());
        return (Payments) proxy.getProxy(getClass().getClassLoader());
    }

    @Test
    void changeUnderOuterLockIsReportedOnlyIfRowChanged(CapturedOutput log) throws Exception {
        Resource inner = Resource.named("inner");
        bank.runInRequest(() -> bank.locks.run(Resource.named("outer"), outer -> {
            bank.findWallet(id).balance++;
            bank.locks.run(inner, lease -> {});
            assertThat(log).doesNotContain(STALE_DATA_WARNING);
            bank.withCommittedWallet(id, wallet -> wallet.balance = 10);
            bank.locks.run(inner, lease -> {});
            assertThat(log).containsOnlyOnce("was changed both before the lock");
        }));
    }

    @Test
    void snapshotIsReportedOnceWithAnnotatedMethod(CapturedOutput log) {
        for (int i = 0; i < 2; i++) {
            bank.inTransaction(TransactionDefinition.ISOLATION_DEFAULT, () -> {
                executeQuery();
                bank.service.runAudited(() -> {
                    // A separate transaction for only part of the work does not solve the problem
                    bank.service.inNewTransaction(id, () -> {});
                });
            });
        }
        assertThat(log)
                .containsOnlyOnce(SNAPSHOT_WARNING)
                .contains(
                        Bank.Service.class.getName() + ".runAudited may read stale data",
                        "REPEATABLE READ",
                        "READ_COMMITTED");
    }

    @Test
    void readCommittedOrNewTransactionAvoidsWarning(CapturedOutput log) {
        bank.inTransaction(TransactionDefinition.ISOLATION_READ_COMMITTED, () -> {
            executeQuery();
            acquireLock(bank.locks);
        });
        bank.inTransaction(TransactionDefinition.ISOLATION_DEFAULT, () -> {
            bank.findWallet(id);
            bank.withCommittedWallet(id, committed -> committed.balance = 10);
            bank.service.inNewTransaction(
                    id, () -> assertThat(bank.findWallet(id).balance).isEqualTo(10));
        });
        assertThat(log).doesNotContain(STALE_DATA_WARNING);
    }

    private static void acquireLock(DistributedLockManager locks) {
        try {
            locks.run(Resource.named("report"), lease -> {});
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void lazyConnectionIsNotFetched() {
        try (HikariDataSource pool = Database.MARIADB.pool(1)) {
            new TransactionTemplate(new JdbcTransactionManager(new LazyConnectionDataSourceProxy(pool)))
                    .executeWithoutResult(status -> {
                        bank.acquireAndReleaseLock();
                        assertThat(pool.getHikariPoolMXBean().getActiveConnections())
                                .isZero();
                    });
        }
    }

    @Test
    void failedOuterTransactionDoesNotAffectRequiresNew() {
        Bank postgres = Bank.forDatabase(Database.POSTGRESQL);
        long walletId = postgres.wallet();
        assertThatThrownBy(() -> postgres.inTransaction(() -> {
                    postgres.findWallet(walletId);
                    try {
                        postgres.entityManager.createNativeQuery("select 1 / 0").getSingleResult();
                    } finally {
                        postgres.service.inNewTransaction(walletId, () -> postgres.findWallet(walletId).balance = -1);
                    }
                }))
                .hasMessageContaining("by zero");
        postgres.withCommittedWallet(
                walletId, committed -> assertThat(committed.balance).isEqualTo(-1));
    }

    @Test
    void databaseFailureIsReportedButDoesNotFailTheCaller(CapturedOutput log) throws Exception {
        bank.runInRequest(() -> {
            bank.findWallet(id);
            bank.entityManager.unwrap(Session.class).doWork(connection -> connection.abort(Runnable::run));
            String result = bank.locks.call(Resource.named("failing"), LockOptions.defaults(), lease -> "done");
            assertThat(result).isEqualTo("done");
            assertThat(log).contains(STALE_DATA_WARNING + " under the lock failing");
        });
    }

    @Test
    void uncopyableEntityIsReportedAndOthersAreFresh(CapturedOutput log) throws Exception {
        Audited saved = new Audited();
        saved.id = Bank.newId();
        bank.runOnOtherInstance(other -> other.persist(saved));
        bank.runInRequest(() -> {
            Wallet wallet = bank.findWallet(id);
            bank.entityManager.find(Audited.class, saved.id);
            bank.withCommittedWallet(id, other -> other.balance = 10);
            Audited.LISTENER.set(() -> {
                Audited.LISTENER.remove();
                throw new IllegalStateException("Loaded twice");
            });
            bank.locks.run(
                    Resource.named("audit"), lease -> assertThat(wallet.balance).isEqualTo(10));
        });
        assertThat(log)
                .contains("AndOthersAreFresh", "Re-reading failed for " + Audited.class.getName(), "Loaded twice");
    }
}
