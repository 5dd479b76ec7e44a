package io.coordination.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.coordination.jdbc.JdbcStateStore;
import io.coordination.jdbc.StateTable;
import io.coordination.redis.RedisStateStore;
import io.coordination.state.SharedStateStore;
import io.coordination.state.StoredState;
import io.coordination.support.server.RealRedis;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests where an application that uses Redis stores its states if the database also has the state table, which the
 * all-tables script creates.
 */
class StatesInRedisTests {

    private static final StoredState PAID = new StoredState("paid", 1, 0, "pay", "stamp", "definition", null);

    @EnableAutoConfiguration
    static class Application {}

    @Test
    void emptyTableLeavesStatesInRedis() throws Exception {
        Database database = Server.H2.createEmptyDatabase();
        Object unused = createRedisStore("first").replace("order", "1", "", PAID);
        database.runScript(Server.H2.allTablesScript());

        try (ConfigurableApplicationContext context = start(database, "first")) {
            assertThat(context.getBean(SharedStateStore.class).load("order", "1"))
                    .isEqualTo(PAID);
        }
    }

    @Test
    void tableWithStatesStaysInUse() throws Exception {
        Database database = Server.H2.createEmptyDatabase().runScript(Server.H2.allTablesScript());
        try (ConfigurableApplicationContext context = start(database, "second")) {
            Object unused = context.getBean(SharedStateStore.class).replace("order", "1", "", PAID);
        }
        assertThat(createRedisStore("second").hasStates()).isFalse();
        Object unused = createRedisStore("second").replace("order", "2", "", PAID);

        try (ConfigurableApplicationContext context = start(database, "second")) {
            assertThat(context.getBean(SharedStateStore.class).load("order", "1"))
                    .isEqualTo(PAID);
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void changeInATransactionWarnsOnceUntilTheStatesAreCopied(CapturedOutput output) throws Exception {
        Database database = Server.H2.createEmptyDatabase().runScript(Server.H2.allTablesScript());
        Object unused = createRedisStore("copied").replace("order", "1", "", PAID);
        String warning = "create the table coordination_state, and copy the existing states";
        try (ConfigurableApplicationContext context = start(database, "copied")) {
            SharedStateStore store = context.getBean(SharedStateStore.class);
            unused = store.replace("order", "2", "", PAID);
            assertThat(output).doesNotContain(warning);
            writeAndRollBack(context, "3");
            writeAndRollBack(context, "4");
            assertThat(output).containsOnlyOnce(warning);

            unused = new JdbcStateStore(
                            context.getBean(DataSource.class), new StateTable(StateTable.DEFAULT_NAME, "shop"))
                    .replace("order", "1", "", Objects.requireNonNull(store.load("order", "1")));
        }

        try (ConfigurableApplicationContext context = start(database, "copied")) {
            writeAndRollBack(context, "5");
            assertThat(context.getBean(SharedStateStore.class).load("order", "1"))
                    .isEqualTo(PAID);
            assertThat(context.getBean(SharedStateStore.class).load("order", "5"))
                    .isNull();
            assertThat(output).containsOnlyOnce(warning);
        }
    }

    @ParameterizedTest
    @CsvSource({"POSTGRESQL, true", "POSTGRESQL, false", "MARIADB, true"})
    void firstUseNeedsNoSecondConnectionOfThePool(Server server, boolean hasTable) throws Exception {
        Database database = server.createEmptyDatabase().runScript(server.allTablesScript());
        if (!hasTable) {
            database.jdbc().execute("drop table " + StateTable.DEFAULT_NAME);
        }
        try (ConfigurableApplicationContext context = start(database, "full" + server + hasTable, 1)) {
            writeAndRollBack(context, "1");

            assertThat(context.getBean(SharedStateStore.class).load("order", "1"))
                    .isEqualTo(hasTable ? null : PAID);
        }
    }

    private static void writeAndRollBack(ConfigurableApplicationContext context, String key) {
        context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            assertThatNoException()
                    .isThrownBy(() -> context.getBean(SharedStateStore.class).replace("order", key, "", PAID));
            status.setRollbackOnly();
        });
    }

    static Stream<RedisConnectionFactory> clients() {
        var server = new RedisStandaloneConfiguration(
                "localhost", RealRedis.connections().getPort());
        // By default, Jedis times out after two seconds
        var longTimeouts = JedisClientConfiguration.builder()
                .connectTimeout(Duration.ofMinutes(1))
                .readTimeout(Duration.ofMinutes(1))
                .build();
        return Stream.of(
                new JedisConnectionFactory(server, longTimeouts),
                RealRedis.cluster().connections());
    }

    @ParameterizedTest
    @MethodSource("clients")
    void statesAreFoundByTheirExactPrefix(RedisConnectionFactory client) throws Exception {
        ((SmartLifecycle) client).start();
        try {
            Object unused = new RedisStateStore(client, "shop[1]").replace("order", "1", "", PAID);

            assertThat(new RedisStateStore(client, "shop[1]").hasStates()).isTrue();
            assertThat(new RedisStateStore(client, "shop*").hasStates()).isFalse();
        } finally {
            ((DisposableBean) client).destroy();
        }
    }

    @Test
    void userWithoutScanPermissionFindsNoStates() {
        try (var admin = RealRedis.connections().getConnection()) {
            byte[][] arguments = Stream.of("SETUSER guest on >secret ~* +@all -scan".split(" "))
                    .map(argument -> argument.getBytes(StandardCharsets.UTF_8))
                    .toArray(byte[][]::new);
            Object unused = admin.execute("ACL", arguments);
        }
        var server = new RedisStandaloneConfiguration(
                "localhost", RealRedis.connections().getPort());
        server.setUsername("guest");
        server.setPassword("secret");
        LettuceConnectionFactory guest = new LettuceConnectionFactory(server);
        guest.start();
        try {
            RedisStateStore states = new RedisStateStore(guest, "third");
            Object unused = states.replace("order", "1", "", PAID);

            assertThat(states.hasStates()).isFalse();
        } finally {
            guest.destroy();
        }
    }

    private static RedisStateStore createRedisStore(String prefix) {
        return new RedisStateStore(RealRedis.connections(), prefix);
    }

    private static ConfigurableApplicationContext start(Database database, String prefix) {
        return start(database, prefix, 10);
    }

    private static ConfigurableApplicationContext start(Database database, String prefix, int poolSize) {
        return Shop.start(
                database,
                List.of(Application.class),
                "spring.datasource.hikari.maximum-pool-size=" + poolSize,
                "coordination.store=redis",
                "coordination.redis.prefix=" + prefix,
                "spring.data.redis.port=" + RealRedis.connections().getPort());
    }
}
