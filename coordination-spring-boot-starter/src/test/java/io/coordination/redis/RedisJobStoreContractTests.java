package io.coordination.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.job.JobStore;
import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Row;
import io.coordination.support.server.RealRedis;
import io.coordination.test.JobStoreContract;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.SmartLifecycle;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

@ParameterizedClass
@EnumSource(RedisJobStoreContractTests.Client.class)
@Tag("servers")
@Tag("integration")
class RedisJobStoreContractTests extends JobStoreContract {

    enum Client {
        LETTUCE,
        JEDIS,
        LETTUCE_CLUSTER,
        JEDIS_CLUSTER
    }

    /** The default Jedis timeout is only two seconds. */
    private static final JedisClientConfiguration LONG_TIMEOUTS = JedisClientConfiguration.builder()
            .connectTimeout(Duration.ofMinutes(1))
            .readTimeout(Duration.ofMinutes(1))
            .usePooling()
            .build();

    private static final Map<Client, RedisConnectionFactory> FACTORIES = new EnumMap<>(Client.class);

    private final String prefix = "shöp:" + UUID.randomUUID();
    private final RedisConnectionFactory factory;
    private final DedicatedRedisConnections connections;

    RedisJobStoreContractTests(Client client) {
        factory = FACTORIES.computeIfAbsent(client, RedisJobStoreContractTests::connect);
        connections = new DedicatedRedisConnections(factory);
    }

    private static RedisConnectionFactory connect(Client client) {
        RedisConnectionFactory connectionFactory = switch (client) {
            case LETTUCE -> RealRedis.connections();
            case LETTUCE_CLUSTER -> RealRedis.cluster().connections();
            case JEDIS ->
                new JedisConnectionFactory(RealRedis.connections().getStandaloneConfiguration(), LONG_TIMEOUTS);
            case JEDIS_CLUSTER ->
                new JedisConnectionFactory(RealRedis.cluster().connections().getClusterConfiguration(), LONG_TIMEOUTS);
        };
        ((SmartLifecycle) connectionFactory).start();
        return connectionFactory;
    }

    @AfterEach
    void close() {
        connections.close();
    }

    @AfterAll
    static void stop() {
        for (RedisConnectionFactory factory : FACTORIES.values()) {
            if (factory instanceof JedisConnectionFactory jedis) {
                jedis.stop();
            }
        }
    }

    @Override
    protected JobStore store() {
        return new RedisJobStore(connections, prefix);
    }

    @Test
    void cleanupDeletesOldRowsWithTheirHistories() {
        store().replace(IntStream.rangeClosed(1, 1_500)
                .mapToObj(version -> new Change("jöb " + version, 0, new Row(version, "state"), "run\n"))
                .toList());

        store().deleteOlderThan(1_500);

        assertThat(new StringRedisTemplate(factory).opsForHash().keys(prefix + ":jobs"))
                .containsOnly("row:jöb 1500", "history:jöb 1500");
    }

    @Test
    void eachPrefixHasOneHashWithoutExpiry() {
        store().replace(List.of(new Change("invoices", 0, new Row(1, "state"), "run\n")));
        assertThat(new RedisJobStore(connections, prefix + "2")
                        .read(List.of("invoices"))
                        .rows())
                .isEmpty();
        assertThat(new StringRedisTemplate(factory).getExpire(prefix + ":jobs")).isEqualTo(-1);
    }
}
