package io.coordination.benchmarks.loopback;

import java.io.Closeable;
import java.io.IOException;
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

    public int port() {
        return port;
    }

    @Override
    public void close() throws IOException {
        server.stop();
    }
}
