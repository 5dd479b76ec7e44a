package io.coordination.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.pool.HikariProxyConnection;
import io.coordination.TransactionAbortedException;
import io.coordination.jdbc.StoreSource;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.transaction.Shop.Access;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A fenced JDBC transaction leaves its marker only when it needs one. {@link TransactionEndTests} covers the errors. */
@Tag("integration")
class ObservedConnectionTests {

    @ParameterizedTest
    @StoreSource({"MARIADB", "MYSQL"})
    void onlyLostWorkFailsTheCommit(Server server) {
        try (Shop shop = Shop.start(server.createDatabase(), Access.JDBC, List.of())) {

            assertAborted(shop, () -> shop.jdbc.execute("rollback"));
            // The embedded MariaDB cannot store procedures
            if (server == Server.MYSQL) {
                shop.outside.execute("create procedure give_up() rollback");
                assertAborted(shop, () -> shop.jdbc.update("call give_up()"));
            }
            assertAborted(
                    shop,
                    () -> shop.jdbc.execute((Statement statement) -> {
                        statement.getConnection().rollback();
                        return true;
                    }));
            assertAborted(
                    shop,
                    () -> shop.jdbc.execute((Statement statement) ->
                            statement.unwrap(Statement.class).execute("rollback")));
            assertAborted(
                    shop,
                    () -> shop.jdbc.execute((Connection connection) -> {
                        connection.getMetaData().getConnection().rollback();
                        return true;
                    }));
            assertAborted(
                    shop,
                    () -> shop.jdbc.execute((Statement statement) -> {
                        Statement ofResult = statement.executeQuery("select 1").getStatement();
                        assertThat(ofResult).isSameAs(statement);
                        return ofResult.execute("rollback");
                    }));
            assertAborted(
                    shop,
                    () -> new JdbcTemplate(new SingleConnectionDataSource(
                                    DataSourceUtils.getConnection(shop.bean(DataSource.class)), true))
                            .execute("rollback"));
            applicationGetsThePoolsConnection(shop);
            failedBatchInSavepointCommits(shop);
            transactionKeepsItsSettings(shop);
        }
    }

    private static void applicationGetsThePoolsConnection(Shop shop) {
        DataSource pool = shop.bean(DataSource.class);
        long id = shop.createAccount();
        depositAnd(shop, id, () -> {
            Connection connection = DataSourceUtils.getConnection(pool);
            assertThat(connection)
                    .isInstanceOf(HikariProxyConnection.class)
                    .isSameAs(shop.jdbc.execute(Statement::getConnection))
                    .isSameAs(shop.jdbc.execute(DataSourceUtils::getTargetConnection));
            DataSourceUtils.releaseConnection(connection, pool);
            shop.deposit(id, () -> {});
        });
        assertThat(shop.committedBalance(id)).isEqualTo(2);
    }

    private static void failedBatchInSavepointCommits(Shop shop) {
        long id = shop.createAccount();
        depositAnd(shop, id, () -> {
            shop.jdbc.execute("savepoint attempt");
            assertThatThrownBy(() -> shop.jdbc.batchUpdate("insert into account (id) values (" + id + ")"))
                    .isInstanceOf(DataAccessException.class);
            shop.jdbc.execute("rollback to savepoint attempt");
        });
        assertThat(shop.committedBalance(id)).isEqualTo(1);
    }

    private static void transactionKeepsItsSettings(Shop shop) {
        TransactionTemplate transaction = shop.transaction(TransactionDefinition.ISOLATION_DEFAULT);
        transaction.setTimeout(600);
        assertThatThrownBy(() -> shop.locked(
                        Resource.named("account"),
                        () -> transaction.executeWithoutResult(status -> {
                            assertThat(shop.jdbc.execute(Statement::getQueryTimeout))
                                    .isBetween(1, 601);
                            transaction.executeWithoutResult(inner -> inner.setRollbackOnly());
                        })))
                .isInstanceOf(UnexpectedRollbackException.class);
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
    }

    private static void assertAborted(Shop shop, Runnable rollback) {
        assertThatThrownBy(() -> depositAnd(shop, shop.createAccount(), rollback))
                .isInstanceOf(TransactionAbortedException.class);
    }

    private static void depositAnd(Shop shop, long id, Runnable action) {
        shop.locked(
                Resource.named("account"),
                () -> shop.inTransaction(() -> {
                    shop.deposit(id, () -> {});
                    action.run();
                }));
    }
}
