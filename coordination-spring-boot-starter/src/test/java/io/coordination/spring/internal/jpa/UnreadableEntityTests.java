package io.coordination.spring.internal.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.annotation.WithLock;
import io.coordination.jdbc.StoreSource;
import io.coordination.spring.internal.transaction.Entities.Account;
import io.coordination.spring.internal.transaction.Entities.Card;
import io.coordination.spring.internal.transaction.Entities.Report;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hibernate.Hibernate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;

/**
 * Tests entities that cannot be re-read when the lock is acquired. The caller must not fail, and no update may be lost.
 */
@Tag("integration")
class UnreadableEntityTests {

    static class Locks {
        @WithLock(name = "account", key = "'key ' + #p0")
        @Transactional
        public void run(long id, Runnable work) {
            work.run();
        }
    }

    private static Shop start(DataSource database) {
        return Shop.start(database, Access.JPA, List.of(Locks.class));
    }

    private static void inReadCommitted(Shop shop, Runnable work) {
        shop.transaction(TransactionDefinition.ISOLATION_READ_COMMITTED).executeWithoutResult(status -> work.run());
    }

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL", "MARIADB", "MYSQL"},
            embeddedOnly = "POSTGRESQL")
    void resultClassWithoutATableAndOpenStreamDoNotFailTheCaller(Server server) {

        try (Shop shop = Shop.start(server.createDatabase(), Access.JPA, List.of(Locks.class))) {
            List<Long> ids = List.of(shop.createAccount(), shop.createAccount(), shop.createAccount());
            Locks locks = shop.bean(Locks.class);

            inReadCommitted(shop, () -> {
                Account account = shop.entities().find(Account.class, ids.get(0));
                assertThat(shop.entities()
                                .createNativeQuery("select 1 as id, 5 as total", Report.class)
                                .getSingleResult())
                        .isInstanceOf(Report.class);
                shop.outside.update("update account set balance = 10");
                locks.run(account.id, () -> account.balance++);
            });
            assertThat(shop.committedBalance(ids.get(0))).isEqualTo(11);

            List<Long> visited = new ArrayList<>();
            inReadCommitted(shop, () -> {
                try (Stream<Account> accounts = shop.entities()
                        .createQuery("from account order by id", Account.class)
                        .setHint("org.hibernate.fetchSize", server == Server.MYSQL ? Integer.MIN_VALUE : 1)
                        .getResultStream()) {
                    accounts.forEach(account -> locks.run(account.id, () -> visited.add(account.id)));
                }
            });
            assertThat(visited).isEqualTo(ids);
        }
    }

    /** Without a tenant, the first policy raises an error, and the second hides all rows. */
    @ParameterizedTest
    @ValueSource(strings = {"current_setting('shop.tenant')::int = 1", "current_setting('shop.tenant', true) = '1'"})
    void rowOfATenantIsCurrentOrRefused(String policy) {
        DataSource database = Server.POSTGRESQL.createDatabase();
        String role = "tenant" + Shop.newId();
        new JdbcTemplate(database)
                .batchUpdate(
                        "create role " + role,
                        "grant all on account, tag to " + role,
                        "alter table account enable row level security",
                        "create policy tenants on account using (" + policy + ")");
        HikariDataSource pool = Shop.pool(database);
        pool.setConnectionInitSql("set role " + role);
        try (Shop shop = new Shop(
                pool,
                database,
                Access.JPA,
                List.of(Locks.class),
                "coordination.jdbc.initialize-schema=never",
                "coordination.store=local")) {
            long id = shop.createAccount();
            Runnable setTenant = () -> shop.jdbc.execute("set local shop.tenant = '1'");
            Consumer<Runnable> asTenant = work -> shop.bean(Locks.class).run(id, () -> {
                setTenant.run();
                work.run();
            });
            Runnable endRequest = shop.openInView();
            try {
                asTenant.accept(() -> shop.deposit(id, () -> {}));
                shop.outside.update("update account set balance = 10");
                asTenant.accept(() -> shop.deposit(id, () -> {}));
                assertThat(shop.committedBalance(id))
                        .as("find() reads the row again")
                        .isEqualTo(11);

                Account loaded = shop.entities().find(Account.class, id);
                asTenant.accept(() -> loaded.balance++);
                assertThat(shop.committedBalance(id))
                        .as("the row has not changed")
                        .isEqualTo(12);

                shop.outside.update("update account set balance = 20");
                assertThatExceptionOfType(OptimisticLockingFailureException.class)
                        .isThrownBy(() -> asTenant.accept(() -> loaded.balance++))
                        .withMessageContainingAll("has changed since it was loaded", "before the lock account");
                assertThat(shop.committedBalance(id)).isEqualTo(20);
            } finally {
                endRequest.run();
            }
        }
    }

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL", "MARIADB", "MYSQL"},
            embeddedOnly = "POSTGRESQL")
    void entityBeyondTheLimitIsCheckedWhenItIsWritten(Server server) {
        try (Shop shop = start(server.createDatabase())) {
            shop.outside.update(IntStream.range(0, 1_100)
                    .mapToObj(id -> "(" + id + ")")
                    .collect(Collectors.joining(", ", "insert into card (id) values ", "")));
            List<Consumer<Account>> writes = List.of(
                    account -> account.balance++,
                    account -> account.tags.add(2),
                    account -> shop.entities().remove(account));
            for (Consumer<Account> write : writes) {
                long id = shop.createAccount();

                assertThatExceptionOfType(OptimisticLockingFailureException.class)
                        .isThrownBy(() -> inReadCommitted(shop, () -> {
                            Account account = shop.entities().find(Account.class, id);
                            Hibernate.initialize(account.tags);
                            assertThat(shop.entities()
                                            .createQuery("from card", Card.class)
                                            .getResultList())
                                    .hasSize(1_100);
                            shop.outside.update("update account set balance = 10 where id = ?", id);
                            shop.outside.update("insert into tag values (?, 1)", id);
                            shop.bean(Locks.class).run(id, () -> write.accept(account));
                        }))
                        .withMessageContaining("Load fewer entities before the lock");

                assertThat(shop.committedBalance(id)).isEqualTo(10);
            }
        }
    }
}
