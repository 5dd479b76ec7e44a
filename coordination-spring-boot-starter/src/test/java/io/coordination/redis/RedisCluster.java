package io.coordination.redis;

import io.coordination.stomp.FreePort;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisNode;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import redis.embedded.RedisServer;

/** A real Redis Cluster of one server, which refuses scripts with several keys as all do. */
public final class RedisCluster implements AutoCloseable {

    private static final int LAST_SLOT = 16_383;

    private final int port = FreePort.find();
    final RedisServer server;

    /**
     * Starts it.
     *
     * @param folder for its settings
     */
    public RedisCluster(Path folder) throws IOException {
        server = RealRedis.server(port)
                .setting("cluster-enabled yes")
                .setting("cluster-announce-ip 127.0.0.1")
                .setting("cluster-config-file " + folder.resolve("nodes.conf"))
                .build();
        server.start();
        LettuceConnectionFactory alone = new LettuceConnectionFactory("127.0.0.1", port);
        alone.afterPropertiesSet();
        alone.start();
        try (RedisConnection redis = alone.getConnection()) {
            byte[][] words = IntStream.rangeClosed(-1, LAST_SLOT)
                    .mapToObj(slot -> slot < 0 ? "ADDSLOTS" : Integer.toString(slot))
                    .map(word -> word.getBytes(StandardCharsets.UTF_8))
                    .toArray(byte[][]::new);
            Object unused = redis.execute("CLUSTER", words);
            byte[] info = "INFO".getBytes(StandardCharsets.UTF_8);
            Awaitility.await("the cluster is up")
                    .until(() -> new String((byte[]) redis.execute("CLUSTER", info), StandardCharsets.UTF_8)
                            .contains("cluster_state:ok"));
        } finally {
            alone.destroy();
        }
    }

    /** {@return connections that nobody has started yet} */
    public LettuceConnectionFactory connections() {
        return new LettuceConnectionFactory(
                new RedisClusterConfiguration().clusterNode(new RedisNode("127.0.0.1", port)));
    }

    @Override
    public void close() throws IOException {
        server.stop();
    }
}
