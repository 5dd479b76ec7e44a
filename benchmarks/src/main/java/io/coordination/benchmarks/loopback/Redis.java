package io.coordination.benchmarks.loopback;

import java.io.Closeable;
import java.io.IOException;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import redis.embedded.RedisServer;

/** A local Redis server without persistence. */
public final class Redis implements Closeable {

    private final int port = Loopback.freePort();
    private final RedisServer server = RedisServer.newRedisServer()
            .port(port)
            .bind(Loopback.host())
            .setting("save \"\"")
            .setting("appendonly no")
            .build();

    public Redis() throws IOException {
        server.start();
    }

    /** Creates the connection factory for one instance. */
    public LettuceConnectionFactory createConnectionFactory() {
        LettuceConnectionFactory connectionFactory = new LettuceConnectionFactory(Loopback.host(), port);
        connectionFactory.afterPropertiesSet();
        connectionFactory.start();
        return connectionFactory;
    }

    public int port() {
        return port;
    }

    @Override
    public void close() throws IOException {
        server.stop();
    }
}
