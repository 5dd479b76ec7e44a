package io.coordination.redis;

import io.coordination.ProcessId;
import io.coordination.discovery.Registry;
import io.coordination.discovery.Registry.Entry;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/** Registers processes in one hash of Redis, which expires with its last entry. */
public final class RedisRegistry implements Registry {
    private static final Script REGISTER = Script.read("register");
    private static final Script UNREGISTER = Script.read("unregister");
    private static final Script INSTANCES = Script.read("instances");

    private final RedisDriver redis;
    private final String key;

    /** Processes find each other if their prefix and their cluster are the same. */
    public RedisRegistry(RedisConnectionFactory connections, String prefix, String cluster) {
        this.redis = DedicatedRedisConnections.of(connections).calls();
        this.key = prefix + ":instances:" + cluster;
    }

    @Override
    public void put(String id, ProcessId process, String details, Duration lifetime) {
        Object unused =
                redis.call(REGISTER, List.of(key), id, process + "\n" + details, Long.toString(lifetime.toMillis()));
    }

    @Override
    public void remove(String id) {
        Object unused = redis.call(UNREGISTER, List.of(key), id);
    }

    @Override
    public List<Entry> list() {
        return redis.call(INSTANCES, List.of(key)).stream()
                .filter(Objects::nonNull)
                .map(value -> value.toString().split("\n"))
                .map(lines -> new Entry(
                        ProcessId.parse(lines[2]), lines[3], Long.parseLong(lines[0]), Long.parseLong(lines[1])))
                .toList();
    }
}
