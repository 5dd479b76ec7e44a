package io.coordination.redis;

import java.util.Comparator;
import org.springframework.dao.DataAccessException;

/**
 * Which keys Redis removes when its memory is full.
 *
 * @param policy its {@code maxmemory-policy}; {@code noeviction} if its memory has no limit
 * @param keys how many it has removed since its start
 */
record Eviction(String policy, long keys) {

    private static final String NONE = "noeviction";

    /** The worst of all servers. Says that nothing is removed if the user has no right to ask. */
    static Eviction of(RedisDriver redis) {
        try {
            String policy = redis.info("memory").stream()
                    .filter(server -> !server.getProperty("maxmemory", "0").equals("0"))
                    .map(server -> server.getProperty("maxmemory_policy", NONE))
                    .filter(each -> !each.equals(NONE))
                    // The policies allkeys-* remove more than volatile-*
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

    /** Leases are keys that run out, which every other policy removes. States are not. */
    boolean removesLeases() {
        return !policy.equals(NONE);
    }

    /** Whether a state that is missing may have been there. */
    boolean mayHaveRemovedStates() {
        return policy.startsWith("allkeys") && keys > 0;
    }
}
