package io.coordination.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.state.StoredState;
import io.coordination.support.server.RealRedis;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStaticMasterReplicaConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisOperations;
import org.springframework.data.redis.core.SessionCallback;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests for Redis setups other than a single dedicated server. */
@Tag("servers")
@Tag("integration")
class RedisDeploymentTests {

    private final RedisStateStore states = new RedisStateStore(RealRedis.connections(), "set-ups");
    private final String orderId = UUID.randomUUID().toString();

    /** Redis responds to commands in a transaction only when the transaction is committed. */
    @Test
    void stateCanBeChangedInsideRedisTransaction() {
        DataSource dataSource = new DriverManagerDataSource("jdbc:h2:mem:redis-transactions");
        StringRedisTemplate transactionalTemplate = new StringRedisTemplate(RealRedis.connections());
        transactionalTemplate.setEnableTransactionSupport(true);

        new TransactionTemplate(new JdbcTransactionManager(dataSource)).executeWithoutResult(status -> {
            transactionalTemplate.opsForValue().set("set-ups:paid", orderId);
            createOrderState();
        });

        assertThat(states.load("order", orderId)).isNotNull();
    }

    @Test
    void stateCanBeChangedInsideRedisSession() {
        new StringRedisTemplate(RealRedis.connections()).execute(new SessionCallback<List<Object>>() {
            @Override
            public <K, V> List<Object> execute(RedisOperations<K, V> session) throws DataAccessException {
                session.multi();
                createOrderState();
                return session.exec();
            }
        });

        assertThat(states.load("order", orderId)).isNotNull();
    }

    private void createOrderState() {
        assertThat(states.load("order", orderId)).isNull();
        assertThat(states.replace("order", orderId, "", new StoredState("paid", 1, 0, "t", "s", "d", null)))
                .isTrue();
    }

    @Test
    void locksWorkInCluster() {
        LettuceConnectionFactory connections = RealRedis.cluster().connections();
        try {
            connections.afterPropertiesSet();
            connections.start();
            RedisLeaseStore store = new RedisLeaseStore(connections, orderId, 0);
            List<Resource> seats = IntStream.range(0, 20)
                    .mapToObj(seat -> Resource.of("seat", Integer.toString(seat)))
                    .toList();
            assertThat(store.warning()).isNull();
            assertThat(store.acquire(request(seats.get(0), 1))).isInstanceOf(AcquireAnswer.Granted.class);
            assertThat(store.acquire(request(seats.get(0), 2))).isInstanceOf(AcquireAnswer.Busy.class);
            assertThat(store.free(seats)).isEqualTo(seats.subList(1, seats.size()));
            store.release(seats.get(0), request(seats.get(0), 1).ticket());
            assertThat(store.free(seats)).isEqualTo(seats);
        } finally {
            connections.destroy();
        }
    }

    @Test
    void clusterEvictionPolicyIsReportedWithEitherClient() {
        LettuceConnectionFactory lettuce = RealRedis.cluster().connections();
        JedisConnectionFactory jedis = new JedisConnectionFactory(
                lettuce.getClusterConfiguration(),
                JedisClientConfiguration.builder()
                        .readTimeout(Duration.ofMinutes(1))
                        .build());
        lettuce.start();
        jedis.start();
        try (RedisConnection admin = lettuce.getConnection()) {
            admin.serverCommands().setConfig("maxmemory-policy", "volatile-lru");
            admin.serverCommands().setConfig("maxmemory", "1gb");
            assertThat(List.<RedisConnectionFactory>of(lettuce, jedis))
                    .allSatisfy(client -> assertThat(new RedisLeaseStore(client, "cluster", 0).warning())
                            .contains("volatile-lru"));
            admin.serverCommands().setConfig("maxmemory", "0");
        } finally {
            lettuce.destroy();
            jedis.destroy();
        }
    }

    @Test
    void locksUseMasterOfStaticReplicaConfiguration() {
        LettuceConnectionFactory connections = new LettuceConnectionFactory(new RedisStaticMasterReplicaConfiguration(
                "localhost", RealRedis.connections().getPort()));
        connections.start();
        try (RedisLeaseStore store = new RedisLeaseStore(connections, orderId, 0)) {
            assertThat(store.acquire(request(Resource.named("seat"), 1))).isInstanceOf(AcquireAnswer.Granted.class);
        } finally {
            connections.destroy();
        }
    }

    private static LeaseRequest request(Resource seat, long micros) {
        Ticket ticket = new Ticket(micros, new ProcessId("a", 1));
        return new LeaseRequest(
                seat, ticket, Duration.ofSeconds(30), new Holder(ticket.owner(), "test"), new Moment(0, 0));
    }
}
