package io.coordination.spring.metrics;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.redis.RedisWakeUps;
import io.coordination.support.server.RealRedis;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;

/** Tests the meters of a store at its limits. */
@Tag("integration")
class StoreMetersTests {

    @Test
    void wakeUpsBeyondTheLimitAreDroppedAndCounted() {
        String prefix = "dropped:" + UUID.randomUUID();
        MeterRegistry registry = new SimpleMeterRegistry();
        CompletableFuture<Boolean> isBlocked = new CompletableFuture<>();
        CompletableFuture<Boolean> mayGoOn = new CompletableFuture<>();
        StringRedisTemplate redis = new StringRedisTemplate(RealRedis.connections());
        try (RedisWakeUps wakeUps = new RedisWakeUps(RealRedis.connections(), prefix, new ProcessId("a", 1))) {
            StoreMeters.bind(wakeUps, registry);
            FunctionCounter dropped = registry.get("coordination.store.dropped")
                    .tag("kind", "message")
                    .functionCounter();
            wakeUps.subscribe(resource -> {
                isBlocked.complete(true);
                mayGoOn.join();
            });
            eventually(() -> {
                redis.convertAndSend(prefix + ":wake-ups", "\nseat\n12");
                assertThat(isBlocked).isDone();
            });
            assertThat(dropped.count()).isZero();

            redis.execute(
                    RedisScript.of("for i = 1, 10001 do redis.call('PUBLISH', ARGV[1], 'x') end"),
                    List.of(),
                    prefix + ":wake-ups");

            eventually(() -> assertThat(dropped.count()).isPositive());
        } finally {
            mayGoOn.complete(true);
        }
    }
}
