package io.coordination.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.spring.adapter.MinimumHoldCases;
import io.coordination.support.server.RealRedis;
import io.coordination.test.StoreUnderTest;
import io.coordination.time.Moment;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.springframework.data.redis.core.StringRedisTemplate;

@Tag("servers")
@Tag("integration")
class RedisMinimumHoldTests extends MinimumHoldCases {

    private final String prefix = "test:" + UUID.randomUUID();
    private final String key = prefix + ":lock:10:newsletter:";
    private final StringRedisTemplate redis = new StringRedisTemplate(RealRedis.connections());

    @Override
    protected StoreUnderTest newStore() {
        return ManualClockRedis.newStore(prefix);
    }

    @Override
    protected void endNewsletterHold() {
        assertThat(redis.<String, String>opsForHash().get(key, "owner")).startsWith("box-a/");
        redis.opsForHash().putAll(key, Map.of("owner", "", "until", "0"));
    }

    @Override
    protected void assertNewsletterIsNotRemoved(Moment now) {
        assertThat(redis.getExpire(key, TimeUnit.DAYS)).isGreaterThanOrEqualTo(365);
    }
}
