package io.coordination.redis;

import java.util.Comparator;
import org.springframework.dao.DataAccessException;

/**
 * Describes which keys Redis evicts when its memory is full.
 *
 * @param policy the {@code maxmemory-policy}, or {@code noeviction} if there is no memory limit
 * @param evictedKeys the number of keys evicted since Redis started
 */
record Eviction(String policy, long evictedKeys) {

    private static final String NO_EVICTION = "noeviction";

    /**
     * Returns the most aggressive policy of all servers. Reports no eviction if the Redis user has no permission to
     * query it.
     */
    static Eviction of(RedisDriver redis) {
        try {
            String policy = redis.info("memory").stream()
                    .filter(server -> !server.getProperty("maxmemory", "0").equals("0"))
                    .map(server -> server.getProperty("maxmemory_policy", NO_EVICTION))
                    .filter(serverPolicy -> !serverPolicy.equals(NO_EVICTION))
                    // The allkeys-* policies evict more than the volatile-* policies
                    .min(Comparator.naturalOrder())
                    .orElse(NO_EVICTION);
            long evictedKeys = policy.equals(NO_EVICTION)
                    ? 0
                    : redis.info("stats").stream()
                            .mapToLong(server -> Long.parseLong(server.getProperty("evicted_keys", "0")))
                            .sum();
            return new Eviction(policy, evictedKeys);
        } catch (DataAccessException accessDenied) {
            return new Eviction(NO_EVICTION, 0);
        }
    }

    /**
     * Whether Redis can evict leases. Unlike states, leases are keys with an expiration, so every policy except
     * {@code noeviction} can evict them.
     */
    boolean canEvictLeases() {
        return !policy.equals(NO_EVICTION);
    }

    /** Whether a missing state may have been evicted. */
    boolean mayHaveEvictedStates() {
        return policy.startsWith("allkeys") && evictedKeys > 0;
    }
}
