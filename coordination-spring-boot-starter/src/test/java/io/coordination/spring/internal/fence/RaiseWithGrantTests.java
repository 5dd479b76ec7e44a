package io.coordination.spring.internal.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.jdbc.StoreSource;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.fence.FenceDialect;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.transaction.PausingSockets;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** If the locks are in the database of the fence table, a grant raises its token. No thread enters an asynchronous lease, so nothing else would. */
@Tag("integration")
class RaiseWithGrantTests {

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL", "MARIADB", "MYSQL"},
            embeddedOnly = "POSTGRESQL")
    void grantRaisesTheTokenButNeverDependsOnThat(Server server) throws SQLException {
        DataSource database = server.createDatabase();
        try (Shop shop = Shop.start(database, Access.JDBC, List.of())) {
            shop.locked(seat(0), () -> {});

            batchIsRaisedOnce(shop);
            refusedRequestRaisesNothing(shop);
            lockedRowIsSkipped(shop, database);
            unfencedUseEndsTheRaises(shop);

            shop.locked(seat(0), () -> {});
            shop.outside.execute("alter table coordination_fence rename to moved");
            request(shop, 0).join().closeAndWait();
        }
    }

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL, shop", "POSTGRESQL, ''", "MARIADB, shop", "MARIADB, ''", "MYSQL, shop"},
            embeddedOnly = "POSTGRESQL")
    void grantRespectsAnAdvisoryLock(Server server, String application) throws SQLException {
        DataSource database = server.createDatabase();
        try (Shop shop = Shop.start(database, Access.JDBC, List.of(), "spring.application.name=" + application);
                Connection committing = database.getConnection()) {
            shop.locked(seat(0), () -> {});
            committing.setAutoCommit(false);
            Sql lock = FenceDialect.of(Dialect.of(committing))
                    .takeAdvisoryLock(TableFormat.digest(List.of(application, "seat", "1")));
            new JdbcTemplate(new SingleConnectionDataSource(committing, true))
                    .queryForList("select " + lock.text(), lock.values());

            try (Lease blocked = request(shop, 1).join();
                    Lease other = request(shop, 2).join()) {
                assertThat(isRaised(shop, blocked)).isFalse();
                assertThat(isRaised(shop, other)).isTrue();
            }
        }
    }

    @Test
    void senderThatPausesBeforeTheRaiseKeepsNoRowLocked() {
        PGSimpleDataSource database = (PGSimpleDataSource) Server.POSTGRESQL.createDatabase();
        database.setSocketFactory(PausingSockets.class.getName());
        database.setPrepareThreshold(0);
        try (Shop shop = Shop.start(database, Access.JDBC, List.of())) {
            shop.locked(seat(0), () -> {});
            CompletableFuture<Boolean> resume = PausingSockets.pauseBefore("pg_try_advisory_xact_lock");

            CompletableFuture<Lease> request = request(shop, 0);

            try {
                Shop.await(() -> resume.getNumberOfDependents() > 0
                        && shop.hasRow("coordination_lock where lock_key = '0' for update skip locked"));
            } finally {
                resume.complete(true);
            }
            try (Lease lease = request.join()) {
                assertThat(isRaised(shop, lease)).isTrue();
            }
        }
    }

    private static void batchIsRaisedOnce(Shop shop) {
        for (CompletableFuture<Lease> request :
                IntStream.range(0, 20).mapToObj(key -> request(shop, key)).toList()) {
            Lease lease = request.join();
            assertThat(isRaised(shop, lease)).isTrue();
            shop.outside.update(
                    "update coordination_fence set used_at = 1 where lock_key = ?",
                    lease.resource().key());

            lease.enter().close();

            assertThat(shop.hasRow(
                            "coordination_fence where used_at = 1 and lock_key = ?",
                            lease.resource().key()))
                    .isTrue();
            lease.closeAndWait();
        }
    }

    private static void refusedRequestRaisesNothing(Shop shop) {
        shop.outside.update("update coordination_lock set owner = 'other/1@1', ticket = 1, token_base = token_base + 1,"
                + " lease_until = lease_until + 600000000 where lock_key = '1'");

        assertThatThrownBy(request(shop, 1)::join).hasCauseInstanceOf(LockNotAcquiredException.class);

        assertThat(shop.hasRow("coordination_fence where used_at = 1 and lock_key = '1'"))
                .isTrue();
    }

    private static void lockedRowIsSkipped(Shop shop, DataSource database) throws SQLException {
        String row =
                shop.outside.queryForObject("select id from coordination_fence where lock_key = '2'", String.class);
        try (Connection committing = database.getConnection();
                Statement statement = committing.createStatement()) {
            committing.setAutoCommit(false);
            statement.execute("update coordination_fence set used_at = 2 where id = '" + row + "'");

            try (Lease blocked = request(shop, 2).join();
                    Lease other = request(shop, 3).join()) {
                assertThat(isRaised(shop, blocked)).isFalse();
                assertThat(isRaised(shop, other)).isTrue();
                committing.commit();
                blocked.enter().close();
                assertThat(isRaised(shop, blocked)).isTrue();
            }
        }
    }

    private static void unfencedUseEndsTheRaises(Shop shop) {
        request(shop, 4).join().closeAndWait();
        request(shop, 4).join().closeAndWait();

        try (Lease lease = request(shop, 4).join()) {
            assertThat(isRaised(shop, lease)).isFalse();
        }
    }

    private static Resource seat(int key) {
        return Resource.of("seat", Integer.toString(key));
    }

    private static CompletableFuture<Lease> request(Shop shop, int key) {
        DistributedLockManager locks = shop.bean(DistributedLockManager.class);
        return locks.acquireAsync(seat(key), locks.optionsFor(seat(key)).withWaitAtMost(Duration.ZERO));
    }

    private static boolean isRaised(Shop shop, Lease lease) {
        return shop.hasRow(
                "coordination_fence where lock_key = ? and token = ?",
                lease.resource().key(),
                lease.token().value());
    }
}
