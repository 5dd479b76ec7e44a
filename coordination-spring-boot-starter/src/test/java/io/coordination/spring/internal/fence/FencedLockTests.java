package io.coordination.spring.internal.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.annotation.WithLock;
import io.coordination.jdbc.StoreSource;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import io.coordination.spring.internal.transaction.Entities.Account;
import io.coordination.spring.internal.transaction.ObservedDataSource;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import io.coordination.support.server.RealRedis;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Two instances hold one lock, as after a pause of the old holder. The store forgets the first lease, and that lease is
 * so long that its holder does not notice.
 */
@Tag("integration")
class FencedLockTests {

    /** The ways to fence a transaction. */
    private enum Route {
        ANNOTATION,
        SEVERAL_KEYS,
        INSIDE_TRANSACTION,
        REQUIRES_NEW,
        PROPERTY,
        OPTION,
        RELEASED_BEFORE_COMMIT,
        ACQUIRED_LEASE,
        OPEN_IN_VIEW
    }

    /** When the old holder, which has read the balance, goes on. */
    private enum Resumption {
        AFTER_NEW_COMMIT,
        AFTER_NEW_READ
    }

    static class Accounts {
        @WithLock(name = "account", key = "#p0", fenced = true)
        @Transactional
        public void fenced(List<Long> ids, Runnable work) {
            work.run();
        }

        @WithLock(name = "account", key = "#p0", fenced = true)
        @Transactional
        public void fenced(long id, Runnable work) {
            work.run();
        }

        @WithLock(name = "account", key = "#p0", fenced = true)
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void inNewTransaction(long id, Runnable work) {
            work.run();
        }

        @WithLock(name = "account", key = "#p0", fenced = false)
        @Transactional
        public void unfenced(long id, Runnable work) {
            work.run();
        }

        @WithLock(name = "configured", key = "#p0")
        @Transactional
        public void configured(long id, Runnable work) {
            work.run();
        }
    }

    @ParameterizedTest
    @StoreSource(
            value = {
                "H2, JDBC, jdbc",
                "POSTGRESQL, JDBC, jdbc",
                "POSTGRESQL, JPA, redis",
                "MARIADB, JPA, jdbc",
                "MYSQL, JPA, jdbc",
                "MYSQL, JDBC, local"
            },
            embeddedOnly = "POSTGRESQL")
    void noUpdateIsLost(Server server, Access access, String store) {
        DataSource database = server.createDatabase();
        try (Shop old = start(Shop.pool(database), database, access, store);
                Shop next = start(Shop.pool(database), database, access, store)) {
            verify(new Race(server, store, old, next));
        }
    }

    /** The tenant's database has no table of the starter. */
    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL, JPA", "MARIADB, JDBC", "MYSQL, JDBC"},
            embeddedOnly = "POSTGRESQL")
    void noUpdateIsLostInTheDatabaseOfATenant(Server server, Access access) {
        DataSource database = server.createDatabase();
        DataSource home = server.createDatabase();
        Shop.start(home, Access.JDBC, List.of()).close();
        try (HikariDataSource pool = Shop.pool(database);
                Shop old = start(
                        Shop.route(pool, home),
                        database,
                        access,
                        "local",
                        "coordination.jdbc.initialize-schema=never");
                Shop next = start(
                        Shop.route(pool, home),
                        database,
                        access,
                        "local",
                        "coordination.jdbc.initialize-schema=never")) {
            verify(new Race(server, "local", old, next));
        }
    }

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL", "MARIADB", "MYSQL"},
            embeddedOnly = "POSTGRESQL")
    void oldSnapshotIsRefusedInTheDatabaseOfATenant(Server server) {
        DataSource database = server.createDatabase();
        DataSource router = Shop.route(database, server.createDatabase());
        try (Shop shop = start(router, database, Access.JDBC, "local", "coordination.jdbc.initialize-schema=never")) {
            TransactionTemplate snapshot = shop.transaction(TransactionDefinition.ISOLATION_REPEATABLE_READ);
            long id = shop.createAccount();
            Runnable deposit = () -> shop.bean(Accounts.class).fenced(id, () -> shop.deposit(id, () -> {}));

            snapshot.executeWithoutResult(status -> {
                shop.jdbc.queryForList("select * from account");
                for (int attempt = 0; attempt < 2; attempt++) {
                    assertThatIllegalStateException()
                            .isThrownBy(deposit::run)
                            .withMessageContaining("use READ_COMMITTED");
                }
            });
            snapshot.executeWithoutResult(status -> deposit.run());

            assertThat(shop.committedBalance(id)).isOne();
        }
    }

    /** Under {@code REPEATABLE READ}, the wait must not take the new holder's snapshot. */
    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL", "MARIADB", "MYSQL"},
            embeddedOnly = "POSTGRESQL")
    @ExtendWith(OutputCaptureExtension.class)
    void withoutTheTableTheNextHolderWaitsForADelayedCommit(Server server, CapturedOutput output) {
        DataSource database = server.createDatabase();
        ObservedDataSource observed = new ObservedDataSource(database);
        try (Shop shop = start(observed, database, Access.JDBC, "local", "coordination.jdbc.initialize-schema=never")) {
            long id = shop.createAccount();
            Resource resource = Resource.named("delayed");
            TransactionTemplate snapshot = shop.transaction(TransactionDefinition.ISOLATION_REPEATABLE_READ);
            Runnable deposit = () ->
                    shop.locked(resource, () -> snapshot.executeWithoutResult(status -> shop.deposit(id, () -> {})));
            CompletableFuture<Boolean> isPaused = new CompletableFuture<>();
            AtomicInteger statementsOfNext = new AtomicInteger();
            CompletableFuture<Void> next = isPaused.thenRunAsync(
                    () -> {
                        shop.bean(DistributedLockManager.class).revoke(resource);
                        observed.listener.set(sql -> statementsOfNext.incrementAndGet());
                        deposit.run();
                    },
                    ProgramRun.NEW_THREAD);
            observed.listener.set(sql -> {
                if (sql.equals("commit")) {
                    isPaused.complete(true);
                    Shop.await(() -> statementsOfNext.get() >= 2);
                }
            });

            assertThatExceptionOfType(LeaseLostException.class).isThrownBy(deposit::run);
            next.join();

            assertThat(shop.committedBalance(id)).isEqualTo(2);
            assertThat(output.getAll()).containsOnlyOnce("fall back to advisory locks");
        }
    }

    /** One instance reaches the database as it did at startup. The other uses a router, or has followed a failover. */
    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL", "MARIADB", "MYSQL"},
            embeddedOnly = "POSTGRESQL")
    void instancesThatReachTheDatabaseDifferentlyFenceEachOther(Server server) {
        DataSource database = server.createDatabase();
        DelegatingDataSource moving = new DelegatingDataSource(database);
        try (Shop direct = start(Shop.pool(database), database, Access.JDBC, "local");
                Shop routed = start(Shop.route(database, database), database, Access.JDBC, "local");
                Shop moved = start(moving, database, Access.JDBC, "local")) {
            moving.setTargetDataSource(server.withOtherUrl(database));

            for (Shop other : List.of(routed, moved)) {
                for (Race race :
                        List.of(new Race(server, "local", direct, other), new Race(server, "local", other, direct))) {
                    assertThat(race.countLostUpdates(
                                    Resumption.AFTER_NEW_COMMIT,
                                    (shop, id, work) ->
                                            shop.bean(Accounts.class).fenced(id, work)))
                            .isZero();
                }
            }
        }
    }

    @TestConfiguration(proxyBeanMethods = false)
    static class Redis {
        @Bean
        LettuceConnectionFactory redisConnectionFactory() {
            return new LettuceConnectionFactory(
                    "localhost", RealRedis.connections().getPort());
        }
    }

    private static Shop start(DataSource dataSource, DataSource database, Access access, String store, String... more) {
        List<String> properties = new ArrayList<>(List.of(
                "coordination.store=" + store,
                "coordination.locks.lease=1h",
                "coordination.locks.maximum-hold=2h",
                "coordination.locks.names.configured.fenced=true"));
        properties.addAll(List.of(more));
        List<Class<?>> beans = store.equals("redis") ? List.of(Accounts.class, Redis.class) : List.of(Accounts.class);
        return new Shop(dataSource, database, access, beans, properties.toArray(String[]::new));
    }

    private static void verify(Race race) {
        for (Resumption resumption : Resumption.values()) {
            for (Route route : Route.values()) {
                if (route != Route.OPEN_IN_VIEW || race.old().usesJpa()) {
                    assertThat(race.countLostUpdates(resumption, (shop, id, work) -> runFenced(route, shop, id, work)))
                            .as("%s, %s", route, resumption)
                            .isZero();
                }
            }
            assertThat(race.countLostUpdates(
                            resumption,
                            (shop, id, work) -> shop.bean(Accounts.class).unfenced(id, work)))
                    .as("without fencing, %s", resumption)
                    .isOne();
        }
    }

    private static void runFenced(Route route, Shop shop, long id, Runnable work) throws InterruptedException {
        Accounts accounts = shop.bean(Accounts.class);
        DistributedLockManager locks = shop.bean(DistributedLockManager.class);
        Resource resource = Resource.of("account", Long.toString(id));
        LockOptions fenced = locks.optionsFor(resource).withFenced(true);
        switch (route) {
            case ANNOTATION -> accounts.fenced(id, work);
            case SEVERAL_KEYS -> accounts.fenced(List.of(-Shop.newId(), id, Shop.newId()), work);
            case INSIDE_TRANSACTION -> shop.inTransaction(() -> accounts.fenced(id, work));
            case REQUIRES_NEW -> shop.inTransaction(() -> accounts.inNewTransaction(id, work));
            case PROPERTY -> accounts.configured(id, work);
            case OPTION -> locks.run(resource, fenced, lease -> shop.inTransaction(work));
            case RELEASED_BEFORE_COMMIT -> shop.inTransaction(() -> shop.locked(resource, work));
            case ACQUIRED_LEASE -> {
                try (Lease lease = locks.acquire(resource, fenced)) {
                    lease.ensureHeld();
                    shop.inTransaction(work);
                }
            }
            case OPEN_IN_VIEW -> {
                Runnable endRequest = shop.openInView();
                try {
                    shop.entities().find(Account.class, id);
                    accounts.fenced(id, work);
                } finally {
                    endRequest.run();
                }
            }
        }
    }

    private interface LockedCall {
        void run(Shop shop, long id, Runnable work) throws InterruptedException;
    }

    private record Race(Server server, String store, Shop old, Shop next) {

        /** Returns how many deposits were confirmed but are not in the balance. The new holder must succeed. */
        int countLostUpdates(Resumption resumption, LockedCall call) {
            long id = old.createAccount();
            Deposit first = new Deposit(old, id, call);
            first.awaitRead();
            forgetLease(id);
            Deposit second = new Deposit(next, id, call);
            second.awaitRead();
            if (resumption == Resumption.AFTER_NEW_COMMIT) {
                second.finish();
            }
            Throwable failure = first.finish();

            assertThat(second.finish()).isNull();
            if (failure != null) {
                assertThat(failure).isInstanceOf(StaleTokenException.class);
            }
            return (failure == null ? 2 : 1) - old.committedBalance(id);
        }

        private void forgetLease(long id) {
            if (store.equals("jdbc")) {
                assertThat(old.outside.update(
                                "update coordination_lock set owner = '', lease_until = 0 where lock_key = ?",
                                Long.toString(id)))
                        .isOne();
            } else if (store.equals("redis")) {
                StringRedisTemplate redis = new StringRedisTemplate(RealRedis.connections());
                Set<String> keys = redis.keys("coordination:shop:lock:*:" + id);
                assertThat(keys).hasSize(1);
                keys.forEach(key -> redis.opsForHash().putAll(key, Map.of("owner", "", "until", "0")));
            }
        }
    }

    /** A deposit on a thread of its own that pauses between its read and its write. */
    private static final class Deposit {
        final CompletableFuture<Boolean> hasRead = new CompletableFuture<>();
        final CompletableFuture<@Nullable Throwable> call;
        private final CompletableFuture<Boolean> mayWrite = new CompletableFuture<>();

        Deposit(Shop shop, long id, LockedCall locked) {
            call = CompletableFuture.supplyAsync(
                    () -> catchThrowable(() -> locked.run(
                            shop,
                            id,
                            () -> shop.deposit(id, () -> {
                                hasRead.complete(true);
                                mayWrite.join();
                            }))),
                    work -> new Thread(work).start());
        }

        void awaitRead() {
            assertThat(CompletableFuture.anyOf(hasRead, call).join()).isEqualTo(true);
        }

        /** Returns the exception of the call, or null if it has succeeded. */
        @Nullable
        Throwable finish() {
            mayWrite.complete(true);
            return call.join();
        }
    }
}
