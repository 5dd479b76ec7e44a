package io.coordination.benchmarks.peers;

import java.io.IOException;
import java.time.Duration;
import org.springframework.data.redis.core.StringRedisTemplate;

/** One command of Redis to take and one to give back, and nothing else. For one client of a name. */
final class RawCommands implements Locks {

    private final Redis redis = new Redis();
    private final StringRedisTemplate template = new StringRedisTemplate(redis.connect());

    RawCommands() throws IOException {}

    @Override
    public long calls() {
        return redis.calls();
    }

    @Override
    public Client client(int instance) {
        return new Client() {
            private String held = "";

            @Override
            public void take(String name) {
                Object unused = template.opsForValue().setIfAbsent(name, "me", Duration.ofSeconds(10));
                held = name;
            }

            @Override
            public void giveBack() {
                Object unused = template.delete(held);
            }
        };
    }

    @Override
    public void close() throws IOException {
        redis.close();
    }
}
