package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.redis.RedisLeaseStore;
import io.coordination.redis.RedisStateStore;
import io.coordination.redis.RedisWakeUps;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.test.network.Ports;
import io.coordination.time.Moment;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import redis.embedded.RedisServer;

/** Tests locks and states in Redis, without auto-configuration. */
class RedisTests {

    @Test
    void leasesAndStatesAreStoredInRedis() throws IOException {
        int port = new Ports(ProcessHandle.current().pid()).next();
        RedisServer server = new RedisServer(port);
        server.start();
        LettuceConnectionFactory connections = new LettuceConnectionFactory("localhost", port);
        connections.afterPropertiesSet();
        connections.start();
        // On a busy machine, loading the driver takes longer than a call of the store may take
        connections.getConnection().close();
        ProcessId self = new ProcessId("box-a", 1);
        Moment now = new SystemTimeSource().now();
        LeaseRequest request = new LeaseRequest(
                Resource.named("seat"),
                new Ticket(now.micros(), self),
                Duration.ofSeconds(10),
                new Holder(self, "main"),
                now);
        try (RedisWakeUps wakeUps = new RedisWakeUps(connections, "tickets", self)) {
            wakeUps.subscribe(resource -> {}).close();
            assertThat(new RedisLeaseStore(connections, "tickets", 0).acquire(request))
                    .isInstanceOf(AcquireAnswer.Granted.class);
            assertThat(new RedisStateStore(connections, "tickets").load("order", "17"))
                    .isNull();
        } finally {
            connections.destroy();
            server.stop();
        }
    }
}
