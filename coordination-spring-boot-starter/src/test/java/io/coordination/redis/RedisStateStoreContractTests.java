package io.coordination.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.state.SharedStateStore;
import io.coordination.state.StoredState;
import io.coordination.support.server.RealRedis;
import io.coordination.test.SharedStateStoreContract;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;

/** Runs the contract with both Spring Data Redis clients. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
@Tag("servers")
@Tag("integration")
class RedisStateStoreContractTests extends SharedStateStoreContract {

    private final JedisConnectionFactory jedis = new JedisConnectionFactory(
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
        jedis.start();
        return new RedisStateStore(isJedis ? jedis : RealRedis.connections(), "states");
    }

    @Test
    void writeThatIsSentAgainStillSucceeds() throws Exception {
        SharedStateStore store = store();
        String key = UUID.randomUUID().toString();
        assertThat(store.replace("order", key, "", state(1))).isTrue();
        assertThat(store.replace("order", key, "", state(1))).isTrue();

        assertThat(store.replace("order", key, "stamp 1", state(2))).isTrue();
        assertThat(store.replace("order", key, "", state(1)))
                .as("after a later write")
                .isTrue();
        assertThat(store.replace("order", key, "", state(3)))
                .as("another write")
                .isFalse();
        assertThat(store.load("order", key)).isEqualTo(state(2));
    }

    private static StoredState state(long version) {
        return new StoredState("state " + version, version, 0, "pay", "stamp " + version, "definition", null);
    }

    @AfterEach
    void stopJedis() {
        jedis.stop();
    }
}
