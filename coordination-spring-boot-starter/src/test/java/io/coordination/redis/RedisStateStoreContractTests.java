package io.coordination.redis;

import io.coordination.state.SharedStateStore;
import io.coordination.test.SharedStateStoreContract;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;

/** Runs the contract with both Spring Data Redis clients. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
@Tag("servers")
class RedisStateStoreContractTests extends SharedStateStoreContract {

    private static final JedisConnectionFactory JEDIS = new JedisConnectionFactory(
            new RedisStandaloneConfiguration(
                    "localhost", RealRedis.connections().getPort()),
            // The default Jedis timeout is only two seconds
            JedisClientConfiguration.builder()
                    .connectTimeout(Duration.ofMinutes(1))
                    .readTimeout(Duration.ofMinutes(1))
                    .usePooling()
                    .build());

    private final boolean isJedis;

    RedisStateStoreContractTests(boolean isJedis) {
        this.isJedis = isJedis;
    }

    @Override
    protected SharedStateStore store() {
        JEDIS.start();
        return new RedisStateStore(isJedis ? JEDIS : RealRedis.connections(), "states");
    }

    @AfterAll
    static void stop() {
        JEDIS.stop();
    }
}
