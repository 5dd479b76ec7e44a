package io.coordination.spring.internal.transaction;

import static io.coordination.spring.internal.transaction.AfterCommitTests.afterCommit;
import static io.coordination.spring.internal.transaction.AfterCommitTests.pay;
import static io.coordination.spring.internal.transaction.AfterCommitTests.shrinkToOne;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.jdbc.StoreSource;
import io.coordination.spring.internal.transaction.AfterCommitTests.Services;
import io.coordination.spring.internal.transaction.Shop.Access;
import io.coordination.timer.Timers;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** The connection that a thread still holds may belong to another tenant than the thread. */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class TenantAfterCommitTests {

    private static final ThreadLocal<@Nullable String> TENANT = new ThreadLocal<>();

    private final String tenant = "tenant" + Shop.newId();

    /** The databases of other tests are schemas of the same MariaDB or MySQL server. */
    private final String states = "state" + Shop.newId();

    private Runnable onRequestOfTenant = () -> {};

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL", "MARIADB", "MYSQL"},
            embeddedOnly = "POSTGRESQL")
    void stateNeverGoesToTheTableOfAnotherTenant(Server server, CapturedOutput output) {
        DataSource database = server.createDatabase();
        try (HikariDataSource pool = Shop.pool(database);
                Shop shop = start(choosingSchema(server, pool, defaultSchema(server, database)), database, states)) {
            shrinkToOne(pool);
            usesTheOnlyTableWithoutASecondConnection(shop);
            copyTableOfStates(server, shop);
            waitsForAConnectionOfTheTenantAndWarns(shop, pool, output);
            usesAFreeConnectionOfTheTenant(shop);
        }
    }

    private void usesTheOnlyTableWithoutASecondConnection(Shop shop) {
        shop.inTransaction(() -> afterCommit(() -> payBoth(shop, "only table")));

        assertThat(keysIn(shop, states)).containsExactly("only table", "only table");
    }

    private void waitsForAConnectionOfTheTenantAndWarns(Shop shop, HikariDataSource pool, CapturedOutput output) {
        onRequestOfTenant = () -> pool.setMaximumPoolSize(10);

        shop.inTransaction(() -> afterCommit(() -> asTenant(() -> pay(shop, "plain", "full"))));

        assertThat(output).contains("name its schema in coordination.jdbc.state-table");
        assertThat(keysIn(shop, tenant + "." + states)).containsExactly("full");
    }

    private void usesAFreeConnectionOfTheTenant(Shop shop) {
        shop.inTransaction(() -> afterCommit(() -> asTenant(() -> {
            payBoth(shop, "free");
            setTimer(shop, "free");
        })));

        assertThat(keysIn(shop, states)).containsExactly("only table", "only table");
        assertThat(keysIn(shop, tenant + "." + states)).containsExactly("free", "free", "full");
        asTenant(() -> assertThat(cancelTimer(shop, "free")).isTrue());
    }

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL", "MARIADB", "MYSQL"},
            embeddedOnly = "POSTGRESQL")
    void tenantsThatShareTheTablesDoNotWait(Server server) {
        DataSource database = server.createDatabase();
        String shared = defaultSchema(server, database);
        try (HikariDataSource pool = Shop.pool(database);
                Shop shop = start(choosingSchema(server, pool, shared), database, shared + "." + states)) {
            shop.outside.execute("create schema " + tenant);
            shrinkToOne(pool);

            asTenant(() -> shop.inTransaction(() -> afterCommit(() -> {
                for (String key : List.of("idle", "busy")) {
                    shop.bean(CrossInstanceSynchronizer.class).publish("sales", 1L);
                    payBoth(shop, key);
                    setTimer(shop, key);
                    shop.jdbc.queryForList("select id from " + shared + ".account");
                }
            })));

            assertThat(keysIn(shop, states)).containsExactly("busy", "busy", "idle", "idle");
            asTenant(() -> assertThat(List.of("idle", "busy")).allMatch(key -> cancelTimer(shop, key)));
        }
    }

    /** Hibernate's providers of tenants' connections run such statements, and MySQL's driver does not notice them. */
    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL", "MYSQL"},
            embeddedOnly = "POSTGRESQL")
    void schemaThatTheEndedTransactionSelectedDoesNotApply(Server server) {
        DataSource database = server.createDatabase();
        String select = server == Server.POSTGRESQL ? "set search_path to " : "use ";
        try (HikariDataSource pool = Shop.pool(database);
                Shop shop = start(pool, database, states)) {
            copyTableOfStates(server, shop);
            shrinkToOne(pool);

            shop.inTransaction(() -> {
                shop.jdbc.execute(select + tenant);
                afterCommit(() -> {
                    shop.bean(CrossInstanceSynchronizer.class).publish("sales", 7L);
                    payBoth(shop, "7");
                    setTimer(shop, "7");
                    shop.jdbc.execute(select + defaultSchema(server, database));
                });
            });

            assertThat(keysIn(shop, states)).containsExactly("7", "7");
            assertThat(cancelTimer(shop, "7")).isTrue();
        }
    }

    @Test
    void routerDecidesWithoutAWait() {
        DataSource database = Server.POSTGRESQL.createDatabase();
        try (HikariDataSource shared = Shop.pool(database);
                HikariDataSource own = Shop.pool(database);
                Shop shop = start(router(shared, own), database, states)) {
            copyTableOfStates(Server.POSTGRESQL, shop);
            own.setSchema(tenant);
            own.setMaximumPoolSize(1);
            shrinkToOne(shared);

            asTenant(() -> shop.inTransaction(() -> afterCommit(() -> pay(shop, "plain", "kept"))));
            shop.inTransaction(() -> afterCommit(() -> asTenant(() -> pay(shop, "plain", "switched"))));

            assertThat(keysIn(shop, states)).isEmpty();
            assertThat(keysIn(shop, tenant + "." + states)).containsExactly("kept", "switched");
        }
    }

    private static Shop start(DataSource dataSource, DataSource database, String table) {
        return new Shop(
                dataSource,
                database,
                Access.JDBC,
                List.of(Services.class),
                "coordination.jdbc.state-table=" + table,
                "coordination.messages.topics.sales.publish=durable");
    }

    private static String defaultSchema(Server server, DataSource database) {
        return server == Server.POSTGRESQL
                ? "public"
                : Objects.requireNonNull(new JdbcTemplate(database).queryForObject("select database()", String.class));
    }

    private DataSource choosingSchema(Server server, DataSource pool, String defaultSchema) {
        return new DelegatingDataSource(pool) {
            @Override
            public Connection getConnection() throws SQLException {
                if (TENANT.get() != null) {
                    onRequestOfTenant.run();
                }
                Connection connection = super.getConnection();
                String schema = Objects.requireNonNullElse(TENANT.get(), defaultSchema);
                if (server == Server.POSTGRESQL) {
                    connection.setSchema(schema);
                } else {
                    connection.setCatalog(schema);
                }
                return connection;
            }
        };
    }

    private DataSource router(DataSource shared, DataSource own) {
        AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
            @Override
            protected @Nullable Object determineCurrentLookupKey() {
                return TENANT.get();
            }
        };
        router.setTargetDataSources(Map.of(tenant, own));
        router.setDefaultTargetDataSource(shared);
        router.afterPropertiesSet();
        return router;
    }

    private void copyTableOfStates(Server server, Shop shop) {
        shop.outside.execute("create schema " + tenant);
        shop.outside.execute("create table %s.%s (like %s%s)"
                .formatted(tenant, states, states, server == Server.POSTGRESQL ? " including all" : ""));
    }

    private void asTenant(Runnable work) {
        TENANT.set(tenant);
        try {
            work.run();
        } finally {
            TENANT.remove();
        }
    }

    private static void payBoth(Shop shop, String key) {
        pay(shop, "plain", key);
        pay(shop, "expiring", key);
    }

    private static void setTimer(Shop shop, String id) {
        shop.bean(Timers.class).publishAfter("sales", id, 1L, Duration.ofHours(1));
    }

    private static boolean cancelTimer(Shop shop, String id) {
        return shop.bean(Timers.class).cancel("sales", id);
    }

    private static List<@Nullable String> keysIn(Shop shop, String table) {
        return shop.outside.queryForList("select state_key from " + table + " order by 1", String.class);
    }
}
