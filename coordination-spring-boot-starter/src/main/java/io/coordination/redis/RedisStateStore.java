package io.coordination.redis;

import io.coordination.state.SharedStateStore;
import io.coordination.state.StoredState;
import io.coordination.state.StoredState.Pending;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.RedisClusterConnection;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.Cursor;
import org.springframework.data.redis.core.ScanOptions;

/**
 * Stores shared states in a single Redis deployment, with one script for each write. If Redis fails before it has
 * replicated or persisted a write, the write is lost; see {@link RedisLeaseStore}. States do not expire, so remove them
 * when they are no longer needed.
 *
 * <p>Thread-safe. Calls block until Redis replies.
 */
public final class RedisStateStore implements SharedStateStore {

    private static final Script LOAD = Script.read("load-state");
    private static final Script REPLACE = Script.read("replace-state");
    private static final Script REMOVE = Script.read("remove-state");
    private static final int SCAN_COUNT = 10_000;

    private final RedisConnectionFactory connections;
    private final RedisDriver redis;
    private final String prefix;

    /**
     * Creates a store that prepends the given prefix to all keys. Instances with the same prefix share their states.
     */
    public RedisStateStore(RedisConnectionFactory connections, String prefix) {
        this.redis = DedicatedRedisConnections.of(connections).mainDriver();
        this.connections = connections;
        this.prefix = prefix;
    }

    @Override
    public @Nullable StoredState load(String machine, String key) {
        List<?> row = run(LOAD, machine, key);
        if (row.isEmpty()) {
            failIfPossiblyEvicted(machine, key);
            return null;
        }
        String targetState = columnText(row, 6);
        return new StoredState(
                columnText(row, 0),
                Long.parseLong(columnText(row, 1)),
                Long.parseLong(columnText(row, 2)),
                columnText(row, 3),
                columnText(row, 4),
                columnText(row, 5),
                targetState.isEmpty()
                        ? null
                        : new Pending(targetState, Duration.of(Long.parseLong(columnText(row, 7)), ChronoUnit.MICROS)));
    }

    @Override
    public boolean replace(String machine, String key, String expected, StoredState next) {
        Pending pending = next.pending();
        long startedAt = System.nanoTime();
        List<?> reply = run(
                REPLACE,
                machine,
                key,
                expected,
                next.state(),
                Long.toString(next.version()),
                Long.toString(next.token()),
                next.transition(),
                next.stamp(),
                next.definition(),
                pending == null ? "" : pending.to(),
                pending == null ? "0" : Long.toString(pending.left().toNanos() / 1_000));
        if (reply.size() > 1 && Long.parseLong(columnText(reply, 1)) * 1_000 <= System.nanoTime() - startedAt) {
            throw new IllegalStateException("Redis cannot tell whether it has written the state of " + machine + " ["
                    + key + "], because that state has changed too often during the call.");
        }
        return columnText(reply, 0).equals("1");
    }

    @Override
    public boolean remove(String machine, String key, String expected) {
        return columnText(run(REMOVE, machine, key, expected), 0).equals("1");
    }

    /**
     * {@return whether Redis contains any state with this prefix, or false if {@code SCAN} is not allowed} Scans the
     * keys until the first match.
     */
    public boolean hasStates() {
        ScanOptions scanOptions = ScanOptions.scanOptions()
                .match(prefix.replaceAll("[\\\\*?\\[\\]]", "\\\\$0") + ":state:*")
                .count(SCAN_COUNT)
                .build();
        try (RedisConnection connection = connections.getConnection()) {
            return connection instanceof RedisClusterConnection cluster
                    ? StreamSupport.stream(cluster.clusterGetNodes().spliterator(), false)
                            .filter(node -> node.isMaster()
                                    && !node.getSlotRange().getSlots().isEmpty())
                            .anyMatch(node -> hasKey(cluster.scan(node, scanOptions)))
                    : hasKey(connection.keyCommands().scan(scanOptions));
        } catch (DataAccessException failure) {
            String message = String.valueOf(failure.getMostSpecificCause().getMessage());
            if (message.startsWith("NOPERM") || message.startsWith("ERR unknown command")) {
                return false;
            }
            throw failure;
        }
    }

    private static boolean hasKey(Cursor<byte[]> keys) {
        try (keys) {
            return keys.hasNext();
        }
    }

    /**
     * Throws an exception if the state may have been evicted. An evicted state must not start over from its initial
     * value: a paid order, for example, would become unpaid again.
     */
    private void failIfPossiblyEvicted(String machine, String key) {
        Eviction eviction = Eviction.of(redis);
        if (eviction.mayHaveEvictedStates()) {
            throw new IllegalStateException("Redis has no state for " + machine + " [" + key
                    + "] and may have evicted it: its maxmemory-policy is " + eviction.policy() + ", and "
                    + eviction.evictedKeys()
                    + " keys have been evicted. Set the policy to noeviction and restore the missing"
                    + " states. Then run CONFIG RESETSTAT to allow new states.");
        }
    }

    private List<?> run(Script script, String machine, String key, String... arguments) {
        String redisKey = prefix + ":state:" + machine.length() + ":" + machine + ":" + key;
        return redis.call(script, List.of(redisKey), arguments);
    }

    private static String columnText(List<?> row, int column) {
        return String.valueOf(row.get(column));
    }
}
