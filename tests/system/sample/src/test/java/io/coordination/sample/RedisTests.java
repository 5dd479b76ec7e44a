package io.coordination.sample;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.spring.actuate.CoordinationNode;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.client.RestTestClient;
import redis.embedded.RedisServer;

@BoxOfficeTest
@ActiveProfiles("redis")
@DirtiesContext
class RedisTests {

    private static RedisServer server;

    @Autowired
    RestTestClient http;

    @Autowired
    BoxOfficeCluster cluster;

    @DynamicPropertySource
    static void redis(DynamicPropertyRegistry properties) throws IOException {
        int port = BoxOfficeCluster.FREE_PORTS.next();
        server = new RedisServer(port);
        server.start();
        properties.add("spring.data.redis.port", () -> port);
        // A separate database: H2 cannot evaluate check constraints after the application that created the tables has
        // closed
        properties.add("spring.datasource.url", () -> "jdbc:h2:mem:redis;DB_CLOSE_DELAY=-1");
    }

    @AfterAll
    static void stop() throws IOException {
        server.stop();
    }

    @Test
    void concurrentPurchasesWithLockSellEachSeatOnce() {
        assertThat(cluster.instance("box-b").getBean(CoordinationNode.class).store())
                .isEqualTo("redis");
        LockedRush.assertSellsEverySeatOnce(http);
    }
}
