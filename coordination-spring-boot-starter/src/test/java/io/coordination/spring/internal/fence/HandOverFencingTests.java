package io.coordination.spring.internal.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.jdbc.StoreSource;
import io.coordination.jdbc.internal.fence.StaleSnapshotException;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseFrame;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.core.NestedRuntimeException;
import org.springframework.transaction.TransactionDefinition;

/** A lease that is handed over within an instance skips its raise, unless its predecessor could still commit. */
@Tag("integration")
class HandOverFencingTests {

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL", "MARIADB", "MYSQL"},
            embeddedOnly = "POSTGRESQL")
    void successorIsFencedWithoutItsOwnRaise(Server server) {
        // Only the local store hands over however long the holder takes
        try (Shop shop = Shop.start(
                server.createDatabase(),
                Access.JDBC,
                List.of(),
                "coordination.store=local",
                "coordination.locks.names.seat.fenced=true",
                "coordination.locks.names.seat.lease=5m")) {
            new Pair(shop).commitStoresTheToken();
            new Pair(shop).laterHolderRefusesTheCommit();
            new Pair(shop).predecessorCannotCommitLate();
            new Pair(shop).guardRefusesThePredecessor();
            new Pair(shop).exposedTokenCausesARaise();
            new Pair(shop).unconfirmedCommitCausesARaise(server);
            new Pair(shop).oldSnapshotIsRefused();
            new Pair(shop).commitThatCannotWriteTheRowSucceeds();
        }
    }

    private static final class Pair {

        private final Shop shop;
        private final long id;
        private final Lease first;
        private final CompletableFuture<Lease> next;

        Pair(Shop shop) {
            this.shop = shop;
            this.id = shop.createAccount();
            DistributedLockManager locks = shop.bean(DistributedLockManager.class);
            first = locks.acquireAsync(Resource.of("seat", "" + id)).join();
            next = locks.acquireAsync(first.resource());
            deposit(first, () -> {});
        }

        void commitStoresTheToken() {
            try (Lease second = handOver()) {
                assertThat(isStored(second)).isFalse();
                deposit(second, () -> {});
                assertThat(isStored(second)).isTrue();
                deposit(second, () -> {});
                assertThat(shop.committedBalance(id)).isEqualTo(3);
            }
        }

        void laterHolderRefusesTheCommit() {
            try (Lease second = handOver()) {
                assertStale(() -> deposit(
                        second,
                        () -> shop.outside.update(
                                "update coordination_fence set token = token + 1024 where lock_key = ?", "" + id)));
            }
        }

        void predecessorCannotCommitLate() {
            assertStale(() -> deposit(
                    first, () -> CompletableFuture.runAsync(this::handOver).join()));
            next.join().close();
        }

        void guardRefusesThePredecessor() {
            handOver().close();
            assertStale(() ->
                    shop.inTransaction(() -> shop.bean(JdbcFencingGuard.class).check(first.resource(), first.token())));
        }

        void exposedTokenCausesARaise() {
            FencingToken exposed = first.token();
            try (Lease second = handOver()) {
                assertThat(second.token().value()).isEqualTo(exposed.value() + 1);
                assertThat(isStored(second)).isTrue();
            }
        }

        void unconfirmedCommitCausesARaise(Server server) {
            assertThatThrownBy(() -> deposit(
                            first,
                            () -> Objects.requireNonNull(ThreadTransaction.current())
                                    .beforeCommit(() -> server.kill(shop.jdbc, shop.outside))))
                    .isInstanceOf(NestedRuntimeException.class);
            try (Lease second = handOver()) {
                assertThat(isStored(second)).isTrue();
            }
        }

        void oldSnapshotIsRefused() {
            assertThatThrownBy(() -> shop.transaction(TransactionDefinition.ISOLATION_REPEATABLE_READ)
                            .executeWithoutResult(status -> shop.deposit(id, () -> {
                                CompletableFuture.runAsync(() -> {
                                            deposit(first, () -> {});
                                            first.close();
                                        })
                                        .join();
                                next.join().enter().close();
                            })))
                    .isInstanceOf(StaleSnapshotException.class);
            next.join().close();
        }

        @SuppressWarnings("try") // the frame exists only to be closed
        void commitThatCannotWriteTheRowSucceeds() {
            try (Lease second = handOver();
                    LeaseFrame frame = second.enter()) {
                shop.transaction(TransactionDefinition.ISOLATION_REPEATABLE_READ)
                        .executeWithoutResult(status -> shop.deposit(
                                id,
                                () -> shop.outside.update(
                                        "update coordination_fence set used_at = used_at + 1 where lock_key = ?",
                                        "" + id)));
            }
            assertThat(shop.committedBalance(id)).isEqualTo(2);
        }

        private Lease handOver() {
            first.close();
            next.join().enter().close();
            return next.join();
        }

        @SuppressWarnings("try") // the frame exists only to be closed
        private void deposit(Lease lease, Runnable afterRead) {
            try (LeaseFrame frame = lease.enter()) {
                shop.inTransaction(() -> shop.deposit(id, afterRead));
            }
        }

        private void assertStale(Runnable write) {
            assertThatThrownBy(write::run).isInstanceOf(StaleTokenException.class);
            assertThat(shop.committedBalance(id)).isEqualTo(1);
        }

        private boolean isStored(Lease lease) {
            return shop.hasRow(
                    "coordination_fence where lock_key = ? and token = ?",
                    "" + id,
                    lease.token().value());
        }
    }
}
