package io.coordination.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.WithLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.jdbc.UnknownDataSource;
import io.coordination.jdbc.internal.connection.PendingLookupException;
import io.coordination.state.SharedStateStore;
import io.coordination.state.StoredState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.HotSwappableTargetSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Verifies that all features go on when a running application gets another database, or its database loses commits. */
class DatabaseSwitchTests {

    static class SwappablePool {

        @Bean
        HotSwappableTargetSource currentPool(@Value("${spring.datasource.url}") String url) {
            return new HotSwappableTargetSource(pool(url));
        }

        @Bean
        DataSource dataSource(HotSwappableTargetSource currentPool, @Value("${hide-pool:false}") boolean hidesPool) {
            DataSource proxy = ProxyFactory.getProxy(DataSource.class, currentPool);
            return !hidesPool ? proxy : new UnknownDataSource(() -> proxy);
        }
    }

    static class Screens {

        private final List<String> shown = new CopyOnWriteArrayList<>();

        @CausalListener(topic = "sales", name = "screens")
        public void show(String seat) {
            shown.add(seat);
        }
    }

    static class Cashier {

        @WithLock(name = "till")
        @Transactional
        public boolean count() {
            return true;
        }
    }

    private static HikariDataSource pool(String url) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(4);
        return pool;
    }

    private static Database createTables(Server server) {
        return server.createEmptyDatabase().runScript(server.allTablesScript());
    }

    private static void sellAndAwait(ConfigurableApplicationContext context, String prefix, int count) {
        List<String> seats =
                IntStream.range(0, count).mapToObj(number -> prefix + number).toList();
        seats.forEach(seat -> assertThat(
                        context.getBean(CrossInstanceSynchronizer.class).publish("sales", seat))
                .isNotNull());
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> assertThat(context.getBean(Screens.class).shown).containsSubsequence(seats));
    }

    private static Database createSchemaBeside(Database database) {
        database.jdbc().execute("create schema green");
        return new Database(database.server(), database.url() + "&currentSchema=green")
                .runScript(database.server().allTablesScript());
    }

    private static List<Long> countWrites(Database database) {
        return Stream.of(
                        "count(*) from coordination_outbox_log",
                        "count(*) from coordination_operation_end",
                        "sum(last_number) from coordination_inbox",
                        "max(token) from coordination_fence")
                .map(query -> database.jdbc().queryForObject("select " + query, Long.class))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "POSTGRESQL, database, false, 2",
        "POSTGRESQL, schema, false, 30",
        "POSTGRESQL, schema, true, 2",
        "MARIADB, database, false, 30",
        "MARIADB, database, true, 2"
    })
    void everyFeatureFollowsAReplacedPool(Server server, String target, boolean hidesPool, int newMessages)
            throws Exception {
        Database blue = createTables(server);
        Database green = target.equals("schema") ? createSchemaBeside(blue) : createTables(server);
        try (HikariDataSource greenPool = pool(green.url());
                ConfigurableApplicationContext context = Shop.start(
                        blue, List.of(Shop.class, SwappablePool.class, Screens.class), "hide-pool=" + hidesPool)) {
            Shop.useEveryFeature(context);
            sellAndAwait(context, "blue", 10);

            ((HikariDataSource) context.getBean(HotSwappableTargetSource.class).swap(greenPool)).close();

            sellAndAwait(context, "green", newMessages);
            List<Long> writesInBlue = countWrites(blue);
            context.getBean(Shop.class).usedFeatures().clear();
            Shop.useEveryFeature(context);
            assertThat(context.getBean(SharedStateStore.class)
                            .replace("order", "1", "", new StoredState("paid", 1, 1, "pay", "stamp", "", null)))
                    .isTrue();

            assertThat(countWrites(blue)).isEqualTo(writesInBlue);
            assertThat(List.of("lock", "fence", "inbox", "job", "operation_owner", "state"))
                    .allSatisfy(table -> assertThat(green.jdbc()
                                    .queryForObject("select count(*) from coordination_" + table, Long.class))
                            .as(table)
                            .isPositive());
        }
    }

    @Test
    void switchIsFollowedWhileCallersHoldAllConnectionsOfTheNewPool() {
        try (HikariDataSource greenPool = pool(createTables(Server.MARIADB).url());
                ConfigurableApplicationContext context = Shop.start(
                        createTables(Server.MARIADB), List.of(Shop.class, SwappablePool.class, Screens.class))) {
            sellAndAwait(context, "blue", 1);
            greenPool.setMaximumPoolSize(1);

            ((HikariDataSource) context.getBean(HotSwappableTargetSource.class).swap(greenPool)).close();
            context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                assertThat(context.getBean(CrossInstanceSynchronizer.class).publish("sales", "green"))
                        .isNotNull();
                context.getBean(Shop.class).charge();
            });

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> context.getBean(Screens.class).shown.contains("green"));
        }
    }

    @Test
    void switchBehindAWrapperIsFollowedWithOneConnection() {
        Database blue = createTables(Server.MARIADB);
        try (HikariDataSource greenPool = pool(createTables(Server.MARIADB).url());
                ConfigurableApplicationContext context = Shop.start(
                        blue,
                        List.of(Shop.class, SwappablePool.class, Screens.class, Cashier.class),
                        "hide-pool=true")) {
            Shop.useEveryFeature(context);
            assertThat(context.getBean(Cashier.class).count()).isTrue();
            greenPool.setMaximumPoolSize(1);
            // A request that waits for itself never gets an answer
            greenPool.setConnectionTimeout(0);
            ((HikariDataSource) context.getBean(HotSwappableTargetSource.class).swap(greenPool)).close();

            await().atMost(Duration.ofMinutes(2))
                    .pollInSameThread()
                    .ignoreException(PendingLookupException.class)
                    .untilAsserted(() -> sellAndAwait(context, "green", 1));
            List<Long> writesInBlue = countWrites(blue);

            context.getBean(Shop.class).usedFeatures().clear();
            await().atMost(Duration.ofMinutes(1))
                    .ignoreException(PendingLookupException.class)
                    .until(context.getBean(Cashier.class)::count);
            await().atMost(Duration.ofMinutes(1))
                    .ignoreException(PendingLookupException.class)
                    .untilAsserted(() -> Shop.useEveryFeature(context));
            assertThat(countWrites(blue)).isEqualTo(writesInBlue);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 30})
    void listenerSkipsNothingAfterTheDatabaseHasLostCommits(int newMessages) {
        Database database = createTables(Server.POSTGRESQL);
        try (ConfigurableApplicationContext context = Shop.start(database, List.of(Shop.class, Screens.class))) {
            sellAndAwait(context, "lost", 10);
            await().until(() -> database.jdbc()
                            .queryForObject(
                                    "select min(log_position) from coordination_outbox_cursor where kind not in ('WORKER', 'PAUSABLE') and topic = 'sales'",
                                    Long.class)
                    == 10);

            database.jdbc()
                    .execute(
                            "begin; delete from coordination_outbox_log; update coordination_outbox_cursor set log_position = 0; commit");

            sellAndAwait(context, "new", newMessages);
        }
    }
}
