package io.coordination.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.coordination.annotation.AtomicOperation;
import io.coordination.jdbc.internal.dialect.DriverTransactionStatus;
import io.coordination.jdbc.internal.transaction.TransactionTracker;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.transaction.Shop.Access;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.PermissionDeniedDataAccessException;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.orm.jpa.JpaDialect;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.vendor.HibernateJpaDialect;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** What the application learns when PostgreSQL refuses its commit, or the starter's last statement. */
@Tag("integration")
class FailingCommitTests {

    private static Shop shop;

    static class Payments {

        private final List<Long> refunds = new CopyOnWriteArrayList<>();

        public List<Long> refunds() {
            return refunds;
        }

        @AtomicOperation(name = "charge", rollback = "refund")
        public void charge(long id) {}

        @AtomicOperation(name = "sale", rollback = "refundSale")
        @Transactional
        public void sell(long id, Runnable work) {
            work.run();
        }

        public void refund(long id) {
            refunds.add(id);
        }

        public void refundSale(long id, Runnable work) {
            refunds.add(id);
        }
    }

    @BeforeAll
    static void start() {
        shop = Shop.start(Server.POSTGRESQL.createDatabase(), Access.JDBC, List.of(Payments.class));
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    private static void violateDeferredConstraint() {
        shop.jdbc.update("insert into coupon values (1, 7), (2, 7)");
    }

    private static void lockedTransaction(Runnable work) {
        shop.locked(Resource.named("account"), () -> shop.inTransaction(work));
    }

    @Test
    void refusalIsSeenIfTheManagerTranslatesNoErrors() {
        DataSourceTransactionManager manager = new DataSourceTransactionManager(shop.bean(DataSource.class));
        TransactionTracker.attachTo(manager);
        Payments payments = shop.bean(Payments.class);
        long id = Shop.newId();

        assertThatExceptionOfType(TransactionSystemException.class)
                .isThrownBy(() -> new TransactionTemplate(manager).executeWithoutResult(status -> {
                    payments.charge(id);
                    violateDeferredConstraint();
                }));

        Shop.await(() -> payments.refunds().contains(id));
    }

    @Test
    void operationIsUndoneIfItsOwnTransactionIsKnownToHaveFailed() {
        Payments payments = shop.bean(Payments.class);
        Runnable loseConnection = () -> Server.POSTGRESQL.kill(shop.jdbc, shop.outside);

        for (Runnable fault : List.of(loseConnection, FailingCommitTests::violateDeferredConstraint)) {
            long id = Shop.newId();
            assertThatException().isThrownBy(() -> payments.sell(id, fault));
            assertThat(payments.refunds()).contains(id);
        }
    }

    @Test
    void refusalIsSeenWithoutChangingTheTypeOfTheJpaDialect() {
        try (Shop jpa = Shop.start(Server.POSTGRESQL.createDatabase(), Access.JPA, List.of(Payments.class))) {
            JpaTransactionManager manager = jpa.bean(JpaTransactionManager.class);
            JpaDialect original = manager.getJpaDialect();
            jpa.inTransaction(() -> jpa.addAccount(Shop.newId(), 0, () -> {}));
            assertThat(manager.getJpaDialect()).isSameAs(original);

            long id = Shop.newId();
            assertThatException()
                    .isThrownBy(() -> jpa.bean(Payments.class)
                            .sell(id, () -> jpa.jdbc.update("insert into coupon values (1, 7), (2, 7)")));

            assertThat(jpa.bean(Payments.class).refunds()).containsExactly(id);
            assertThat(manager.getJpaDialect()).isInstanceOf(HibernateJpaDialect.class);
        }
    }

    @Test
    void checkNamesTheMissingGrant() {
        String role = "tenant" + Shop.newId();
        shop.outside.execute("create role " + role);
        Runnable asTenant = () -> lockedTransaction(() -> shop.jdbc.execute("set local role " + role));

        assertThatExceptionOfType(PermissionDeniedDataAccessException.class)
                .isThrownBy(asTenant::run)
                .withMessageContainingAll("coordination_fence", "Grant it");

        shop.outside.execute("grant select, insert, update on coordination_fence to " + role);
        assertThatNoException().isThrownBy(asTenant::run);
    }

    @Test
    void checkNamesAReadOnlyTransaction() {
        assertThatExceptionOfType(DataAccessException.class)
                .isThrownBy(() -> lockedTransaction(() -> shop.jdbc.execute("set transaction read only")))
                .withMessageContainingAll("coordination_fence", "readOnly = true");
    }

    /** The deferred trigger holds the commit until the test has seen it wait. */
    @Test
    void commitHasNoTimeoutOfTheStarter() throws SQLException {
        shop.outside.execute("""
                create table slow (id int);
                create function hold() returns trigger language plpgsql as 'begin perform pg_advisory_xact_lock(1); return null; end';
                create constraint trigger hold after insert on slow initially deferred for each row execute function hold()""");
        long id = shop.createAccount();
        CompletableFuture<Connection> connection = new CompletableFuture<>();
        Runnable deposit = () -> lockedTransaction(() -> {
            connection.complete(shop.jdbc.execute(DriverTransactionStatus::unwrap));
            shop.deposit(id, () -> shop.jdbc.update("insert into slow values (1)"));
        });

        try (Connection holder =
                        Objects.requireNonNull(shop.outside.getDataSource()).getConnection();
                Statement statement = holder.createStatement()) {
            statement.execute("select pg_advisory_lock(1)");
            CompletableFuture<Void> call = CompletableFuture.runAsync(deposit);
            Shop.await(() -> Server.POSTGRESQL.hasWaitingStatement(shop.outside));
            int timeout = connection.join().getNetworkTimeout();
            statement.execute("select pg_advisory_unlock(1)");
            call.join();

            assertThat(timeout).isZero();
        }
        assertThat(shop.committedBalance(id)).isOne();
    }
}
