package io.coordination.redis;

import io.coordination.stomp.FreePort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import redis.embedded.RedisServer;

/** A real Redis, which ends with the tests. */
public final class RealRedis {

    private static LettuceConnectionFactory connections;

    private static RedisCluster cluster;

    private RealRedis() {}

    public static synchronized LettuceConnectionFactory connections() {
        if (connections == null) {
            try {
                int port = FreePort.find();
                RedisServer server = new RedisServer(port);
                server.start();
                Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server)));
                connections = new LettuceConnectionFactory("localhost", port);
                connections.afterPropertiesSet();
                connections.start();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return connections;
    }

    public static synchronized RedisCluster cluster() {
        if (cluster == null) {
            try {
                cluster = new RedisCluster(Files.createTempDirectory("coordination-cluster"));
                Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(cluster.server)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return cluster;
    }

    private static void stop(RedisServer server) {
        try {
            server.stop();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
