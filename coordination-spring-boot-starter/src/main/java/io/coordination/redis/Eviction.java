package io.coordination.redis;

import java.util.Comparator;
import org.springframework.dao.DataAccessException;

/**
 * Describes which keys Redis evicts when its memory is full.
 *
 * @param policy the {@code maxmemory-policy}, or {@code noeviction} if there is no memory limit
 * @param keys the number of keys evicted since Redis started
 */
record Eviction(String policy, long keys) {

    private static final String NONE = "noeviction";

    /**
     * Returns the most aggressive policy of all servers. Reports no eviction if the Redis user has no permission to
     * query it.
     */
    static Eviction of(RedisDriver redis) {
        try {
            String policy = redis.info("memory").stream()
                    .filter(server -> !server.getProperty("maxmemory", "0").equals("0"))
                    .map(server -> server.getProperty("maxmemory_policy", NONE))
                    .filter(serverPolicy -> !serverPolicy.equals(NONE))
                    // The allkeys-* policies evict more than the volatile-* policies
                    .min(Comparator.naturalOrder())
                    .orElse(NONE);
            long keys = policy.equals(NONE)
                    ? 0
                    : redis.info("stats").stream()
                            .mapToLong(server -> Long.parseLong(server.getProperty("evicted_keys", "0")))
                            .sum();
            return new Eviction(policy, keys);
        } catch (DataAccessException notAllowed) {
            return new Eviction(NONE, 0);
        }
    }

    /**
     * Whether Redis can evict leases. Unlike states, leases are keys with an expiration, so every policy except
     * {@code noeviction} can evict them.
     */
    boolean evictsLeases() {
        return !policy.equals(NONE);
    }

    /** Whether a missing state may have been evicted. */
    boolean mayHaveEvictedStates() {
        return policy.startsWith("allkeys") && keys > 0;
    }
}
