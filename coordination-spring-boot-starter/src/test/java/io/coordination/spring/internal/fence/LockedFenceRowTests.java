package io.coordination.spring.internal.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Another transaction has locked the row of a token on MariaDB, as a holder of release 0.4 does. */
@Tag("integration")
class LockedFenceRowTests {

    private static final Resource SEAT = Resource.of("seat", "1");

    @ParameterizedTest
    @EnumSource
    void onlyTheCurrentHolderWaits(Access access) throws SQLException {
        DataSource database = Server.MARIADB.createDatabase();
        HikariDataSource pool = Shop.pool(database);
        pool.setConnectionInitSql("set innodb_snapshot_isolation = on");
        try (Shop shop = new Shop(pool, database, access, List.of());
                Connection connection = database.getConnection()) {
            connection.setAutoCommit(false);
            JdbcTemplate other = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            long id = shop.createAccount();

            assertThatThrownBy(() ->
                            deposit(shop, id, () -> other.update("update coordination_fence set token = token + 1")))
                    .isInstanceOf(StaleTokenException.class);

            DistributedLockManager locks = shop.bean(DistributedLockManager.class);
            assertThatThrownBy(() -> locks.run(SEAT, locks.optionsFor(SEAT).withWaitAtMost(Duration.ZERO), lease -> {}))
                    .isInstanceOf(LockNotAcquiredException.class);
            connection.commit();

            CompletableFuture<?> current = CompletableFuture.runAsync(
                    () -> deposit(shop, id, () -> other.update("update coordination_fence set used_at = used_at + 1")));
            Shop.await(
                    () -> current.isDone()
                            || shop.hasRow(
                                    "information_schema.processlist where db = database() and info like '/*M! set statement % */ update%'"));
            connection.commit();
            current.join();
            assertThat(shop.committedBalance(id)).isEqualTo(1);
        }
    }

    private static void deposit(Shop shop, long id, Runnable afterRead) {
        shop.locked(SEAT, () -> shop.inTransaction(() -> shop.deposit(id, afterRead)));
    }
}
