package io.coordination.spring.internal.fence;

import static io.coordination.spring.internal.fence.FencingRulesTests.deposit;
import static io.coordination.spring.internal.fence.FencingRulesTests.fencedNames;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.druid.pool.DruidDataSource;
import com.zaxxer.hikari.HikariDataSource;
import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import io.coordination.jdbc.StoreSource;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import io.coordination.spring.internal.fence.FencingRulesTests.Accounts;
import io.coordination.spring.internal.transaction.ObservedDataSource;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.HotSwappableTargetSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** Tests fenced locks in applications with other defaults, pools, tables and methods. */
@Tag("integration")
class FencingSetupTests {

    @EnableScheduling
    static class Job {
        @Scheduled(fixedDelay = 50)
        @SchedulerLock(name = "invoices", fenced = true)
        @Transactional
        public void sendInvoices() {}
    }

    static class ReactiveMethod {
        @WithLock(name = "account", fenced = true)
        public Mono<Void> deposit() {
            return Mono.empty();
        }
    }

    /** A pause that ends a lease can also time out a raise, after which the starter skips raises for a while. */
    @Test
    void lostLeaseIsStaleEvenIfRaisesFail() throws InterruptedException {
        Resource resource = Resource.named("account");
        try (Shop shop = Shop.start(Server.POSTGRESQL.createDatabase(), Access.JDBC, List.of());
                Lease lease = shop.bean(DistributedLockManager.class).acquire(resource)) {
            shop.inTransaction(() -> {});
            shop.bean(DistributedLockManager.class).revoke(lease.resource());
            shop.outside.execute("update coordination_fence set token = token + 1");
            shop.outside.execute("alter table coordination_fence add constraint no_raise check (false) not valid");

            assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> shop.inTransaction(() -> {}));
        }
    }

    @Test
    void withoutFencingByDefaultOnlyALockThatAsksIsFenced() {
        DataSource database = Server.H2.createDatabase();
        try (Shop shop = Shop.start(
                database, Access.JDBC, List.of(Accounts.class, Job.class), "coordination.locks.fenced=false")) {
            deposit(shop, shop.createAccount());

            Shop.await(() -> !fencedNames(shop).isEmpty());
            assertThat(fencedNames(shop)).containsExactly("invoices");
        }
    }

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL", "MARIADB", "MYSQL"},
            embeddedOnly = "POSTGRESQL")
    void firstFencedLockNeedsNoFurtherConnectionOfThePool(Server server) {
        DataSource database = server.createDatabase();
        HikariDataSource pool = Shop.pool(database);
        pool.setMaximumPoolSize(1);
        try (Shop shop = new Shop(pool, database, Access.JDBC, List.of())) {
            DistributedLockManager locks = shop.bean(DistributedLockManager.class);
            LockOptions fenced = LockOptions.defaults().withFenced(true);

            shop.inTransaction(() ->
                    assertThatNoException().isThrownBy(() -> locks.run(Resource.named("first"), fenced, lease -> {})));

            assertThat(fencedNames(shop)).containsExactly("first");
        }
    }

    @Test
    void outdatedTableIsRefusedBesideAnotherStore() {
        DataSource database = Server.H2.createDatabase();
        Shop.start(database, Access.JDBC, List.of()).close();
        new JdbcTemplate(database).execute("alter table coordination_fence drop column used_at");
        String[] properties = {"coordination.store=local", "coordination.jdbc.initialize-schema=never"};

        assertThatThrownBy(() -> Shop.start(database, Access.JDBC, List.of(Accounts.class), properties))
                .hasMessageContaining("lacks the column used_at");
        try (Shop shop = Shop.start(database, Access.JDBC, List.of(), properties)) {
            assertThatThrownBy(() -> shop.bean(DistributedLockManager.class)
                            .run(Resource.named("account"), lease -> shop.inTransaction(() -> {})))
                    .hasMessageContaining("lacks the column used_at");
        }
    }

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL", "MARIADB", "MYSQL"},
            embeddedOnly = "POSTGRESQL")
    void tokensFollowAReplacedPoolToAnotherDatabase(Server server) {
        DataSource blue = server.createDatabase();
        DataSource green = server.createDatabase();
        Shop.start(green, Access.JDBC, List.of()).close();
        HotSwappableTargetSource current = new HotSwappableTargetSource(blue);
        try (Shop shop = new Shop(ProxyFactory.getProxy(DataSource.class, current), green, Access.JDBC, List.of())) {
            DistributedLockManager locks = shop.bean(DistributedLockManager.class);
            LockOptions fenced = LockOptions.defaults().withFenced(true);
            Consumer<String> lock = name -> shop.inTransaction(() ->
                    assertThatNoException().isThrownBy(() -> locks.run(Resource.named(name), fenced, lease -> {})));
            lock.accept("before");

            current.swap(green);
            lock.accept("after");

            assertThat(fencedNames(shop)).containsExactly("after");
        }
    }

    @Test
    void secondPoolWithTheSameLoginMayBeReadOnly() {
        DataSource database = Server.POSTGRESQL.createDatabase();
        try (HikariDataSource reports = Shop.pool(database);
                Shop shop = Shop.start(database, Access.JDBC, List.of())) {
            reports.setConnectionInitSql("set default_transaction_read_only = on");
            JdbcTransactionManager manager = new JdbcTransactionManager(reports);
            Object unused = ((ApplicationContext) shop.beans())
                    .getAutowireCapableBeanFactory()
                    .initializeBean(manager, "reports");
            AtomicInteger accounts = new AtomicInteger(-1);

            shop.locked(
                    Resource.named("report"),
                    () -> new TransactionTemplate(manager)
                            .executeWithoutResult(status -> accounts.set(new JdbcTemplate(reports)
                                    .queryForList("select * from account")
                                    .size())));

            assertThat(accounts).hasValue(0);
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void lazyRouterMayChooseATenantOrAReadOnlyCopy(CapturedOutput output) {
        DataSource home = Server.POSTGRESQL.createDatabase();
        DataSource tenant = Server.POSTGRESQL.createDatabase();
        ThreadLocal<String> route = new ThreadLocal<>();
        AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return route.get();
            }
        };
        try (HikariDataSource copy = Shop.pool(home)) {
            copy.setConnectionInitSql("set default_transaction_read_only = on");
            router.setDefaultTargetDataSource(home);
            router.setTargetDataSources(Map.of("tenant", tenant, "copy", copy));
            router.afterPropertiesSet();
            try (Shop shop =
                    new Shop(new LazyConnectionDataSourceProxy(router), tenant, Access.JDBC, List.of(Accounts.class))) {
                long id = shop.createAccount();
                route.set("copy");
                shop.bean(Accounts.class).run(id, () -> shop.jdbc.queryForList("select * from account"));
                route.set("tenant");
                deposit(shop, id);
                assertThat(output.getAll()).doesNotContain("Choose the tenant");

                route.remove();
                shop.bean(Accounts.class).run(id, () -> {
                    route.set("tenant");
                    shop.deposit(id, () -> {});
                });
                route.remove();

                assertThat(shop.committedBalance(id)).isEqualTo(2);
                assertThat(output.getAll()).containsOnlyOnce("Choose the tenant");
            }
        }
    }

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL", "MARIADB", "MYSQL"},
            embeddedOnly = "POSTGRESQL")
    @ExtendWith(OutputCaptureExtension.class)
    void filtersOfDruidAcceptTheStatements(Server server, CapturedOutput output) throws SQLException {
        DataSource database = server.createDatabase();
        Shop.start(database, Access.JDBC, List.of()).close();
        DruidDataSource druid = new DruidDataSource();
        druid.setUrl(((DriverManagerDataSource) server.withOtherUrl(database)).getUrl());
        druid.setUsername(server == Server.POSTGRESQL ? "postgres" : null);
        druid.setMaxWait(30_000);
        druid.setFilters("mergeStat,wall");
        try (Shop shop = new Shop(
                druid,
                database,
                Access.JDBC,
                List.of(Accounts.class),
                "coordination.store=local",
                "coordination.jdbc.initialize-schema=never")) {
            long id = shop.createAccount();
            deposit(shop, id);
            shop.inTransaction(() -> {
                shop.deposit(id, () -> {});
                shop.locked(Resource.of("account", Long.toString(id)), () -> shop.deposit(id, () -> {}));
            });

            assertThat(shop.committedBalance(id)).isEqualTo(3);
            assertThat(output.getAll()).doesNotContain("merge sql error", "fall back", "sql injection");
        }
    }

    @ParameterizedTest
    @CsvSource({"allow_connections false, allow_connections true", "set default_transaction_read_only = on, reset all"})
    void lockInAnotherStoreWorksDuringAFailover(String failure, String repair) {
        DataSource database = Server.POSTGRESQL.createDatabase();
        JdbcTemplate admin = new JdbcTemplate(Server.POSTGRESQL.createDatabase());
        String name = new JdbcTemplate(database).queryForObject("select current_database()", String.class);
        try (Shop shop =
                new Shop(database, database, Access.JDBC, List.of(Accounts.class), "coordination.store=local")) {
            admin.execute("alter database " + name + " " + failure);
            admin.queryForList("select pg_terminate_backend(pid, 10000) from pg_stat_activity where datname = ?", name);

            shop.locked(Resource.named("outage"), () -> {
                admin.execute("alter database " + name + " " + repair);
                assertThat(fencedNames(shop)).isEmpty();
                shop.inTransaction(() -> assertThat(fencedNames(shop)).containsExactly("outage"));
            });
        }
    }

    @Test
    void commitBetweenAReadAndALateRaiseIsNoticed() {
        DataSource database = Server.POSTGRESQL.createDatabase();
        try (Shop shop = Shop.start(database, Access.JDBC, List.of(Accounts.class), "coordination.store=local")) {
            long id = shop.createAccount();
            deposit(shop, id);
            shop.outside.execute(
                    "create function fail() returns trigger language plpgsql as 'begin raise exception ''down''; end'");
            shop.outside.execute("create trigger outage before insert on coordination_fence execute function fail()");
            TransactionTemplate read = shop.transaction(TransactionDefinition.ISOLATION_DEFAULT);
            read.setReadOnly(true);

            shop.locked(Resource.of("account", Long.toString(id)), () -> {
                read.execute(status -> shop.jdbc.queryForList("select * from account"));
                // The delayed commit of the earlier holder
                shop.outside.update("update coordination_fence set used_at = used_at + 1");
                shop.outside.execute("drop trigger outage on coordination_fence");

                assertThatExceptionOfType(ConcurrencyFailureException.class)
                        .isThrownBy(() -> shop.inTransaction(() -> {}));
                deposit(shop, id);
            });

            assertThat(shop.committedBalance(id)).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL", "MARIADB", "MYSQL"},
            embeddedOnly = "POSTGRESQL")
    @ExtendWith(OutputCaptureExtension.class)
    void fallbackIsReportedOnceAndChecksManyKeysAtOnce(Server server, CapturedOutput output)
            throws InterruptedException {
        DataSource database = server.createDatabase();
        ObservedDataSource unknown = new ObservedDataSource(ObservedDataSource.hide(database));
        List<Resource> keys = IntStream.range(0, 510)
                .mapToObj(key -> Resource.of("many", Integer.toString(key)))
                .toList();
        try (Shop shop = new Shop(unknown, database, Access.JDBC, List.of(), "coordination.store=local");
                Lease lease = shop.bean(DistributedLockManager.class).acquireAll(keys)) {
            shop.inTransaction(lease::ensureHeld);
            AtomicInteger statements = new AtomicInteger();
            unknown.listener.set(sql -> statements.incrementAndGet());

            shop.inTransaction(lease::ensureHeld);

            assertThat(statements).hasValueBetween(6, 20);
            assertThat(output.getAll()).containsOnlyOnce("cannot open a connection of its own");
            shop.outside.update("update coordination_fence set token = token + 1 where lock_key = '7'");
            assertThatExceptionOfType(StaleTokenException.class)
                    .isThrownBy(() -> shop.inTransaction(lease::ensureHeld));
        }
    }

    @Test
    void startFailsIfAMethodCannotBeFenced() {
        DataSource database = Server.H2.createDatabase();
        assertThatException()
                .isThrownBy(() -> Shop.start(
                        database,
                        Access.JDBC,
                        List.of(Job.class, ReactiveMethod.class),
                        "coordination.store=local",
                        "coordination.jdbc.initialize-schema=never"))
                .withStackTraceContaining("reactive transactions cannot be fenced")
                .withStackTraceContaining("coordination_fence is missing");
    }
}
