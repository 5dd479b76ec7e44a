package io.coordination.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.pool.HikariProxyConnection;
import io.coordination.TransactionAbortedException;
import io.coordination.jdbc.SpringTransactions;
import io.coordination.jdbc.StoreSource;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import io.coordination.spring.internal.transaction.Shop.Access;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.DataSourceUtils;

/** On MariaDB and MySQL, a marker shows whether a transaction has lost its work. {@link TransactionEndTests} covers the errors. */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class MarkerTests {

    private static final Resource ACCOUNT = Resource.named("account");

    @ParameterizedTest
    @StoreSource({"MARIADB", "MYSQL"})
    void onlyLostWorkFailsTheCommit(Server server, CapturedOutput output) {
        try (Shop shop = Shop.start(server.createDatabase(), Access.JDBC, List.of())) {
            innerLocksFindNoSnapshot(shop);
            assertThat(output.getAll()).doesNotContain("REPEATABLE READ");
            transactionMayChooseItsIsolation(shop);
            checkCommits(shop);
        }
    }

    @ParameterizedTest
    @StoreSource({"MARIADB", "MYSQL"})
    void withoutDetectionTheTokenIsStillChecked(Server server) {
        try (Shop shop = Shop.start(
                server.createDatabase(), Access.JDBC, List.of(), "coordination.locks.detect-caught-deadlocks=false")) {
            long id = shop.createAccount();
            Runnable rollBack = () -> shop.jdbc.execute("rollback");
            Runnable operation = () -> shop.bean(SpringTransactions.class).join(isCommitted -> {});

            assertThatNoException().isThrownBy(() -> depositAnd(shop, id, rollBack));
            assertThatThrownBy(() -> depositAnd(shop, id, () -> {
                        operation.run();
                        rollBack.run();
                    }))
                    .isInstanceOf(TransactionAbortedException.class);
            assertThatThrownBy(() -> depositAnd(
                            shop, id, () -> shop.outside.update("update coordination_fence set token = token + 1")))
                    .isInstanceOf(StaleTokenException.class);
            assertThat(shop.committedBalance(id)).isZero();
        }
    }

    private static void checkCommits(Shop shop) {
        depositAnd(shop, shop.createAccount(), () -> {});
        assertThatThrownBy(() -> depositAnd(shop, shop.createAccount(), () -> shop.jdbc.execute("rollback")))
                .isInstanceOf(TransactionAbortedException.class);

        long id = shop.createAccount();
        Runnable failingInsert =
                () -> assertThatThrownBy(() -> shop.jdbc.batchUpdate("insert into account (id) values (" + id + ")"))
                        .isInstanceOf(DataAccessException.class);
        depositAnd(shop, id, () -> {
            assertThat(DataSourceUtils.getConnection(shop.bean(DataSource.class)))
                    .isInstanceOf(HikariProxyConnection.class)
                    .isSameAs(shop.jdbc.execute(Statement::getConnection));
            shop.jdbc.execute("savepoint attempt");
            failingInsert.run();
            shop.jdbc.execute("rollback to savepoint attempt");
        });
        shop.inTransaction(() -> {
            shop.jdbc.execute("savepoint line");
            depositAnd(shop, id, failingInsert);
            shop.jdbc.execute("release savepoint line");
        });

        assertThat(shop.committedBalance(id)).isEqualTo(2);
    }

    /** Another holder commits between the two inner locks, and before the transaction's first read. */
    private static void innerLocksFindNoSnapshot(Shop shop) {
        long id = shop.createAccount();
        Runnable deposit = () -> depositAnd(shop, id, () -> {});
        Consumer<Runnable> transfer = between -> shop.locked(
                Resource.named("batch"),
                () -> shop.inTransaction(() -> shop.locked(Resource.named("source"), () -> {
                    between.run();
                    deposit.run();
                })));

        transfer.accept(() -> {});
        transfer.accept(() -> CompletableFuture.runAsync(deposit).join());

        assertThat(shop.committedBalance(id)).isEqualTo(3);
    }

    /** Earlier calls have not chosen one. */
    private static void transactionMayChooseItsIsolation(Shop shop) {
        long id = shop.createAccount();
        for (boolean isStrict : List.of(false, false, true)) {
            shop.locked(
                    ACCOUNT,
                    () -> shop.inTransaction(() -> {
                        if (isStrict) {
                            shop.jdbc.execute("set transaction isolation level serializable");
                        }
                        shop.deposit(id, () -> {});
                    }));
        }
        assertThat(shop.committedBalance(id)).isEqualTo(3);
    }

    private static void depositAnd(Shop shop, long id, Runnable action) {
        shop.locked(
                ACCOUNT,
                () -> shop.inTransaction(() -> {
                    shop.deposit(id, () -> {});
                    action.run();
                }));
    }
}
