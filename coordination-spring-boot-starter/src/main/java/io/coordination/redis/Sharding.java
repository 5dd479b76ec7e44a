package io.coordination.redis;

import io.coordination.redis.RedisDriver.Invocation;
import io.coordination.runtime.SecureNonces;
import io.coordination.runtime.internal.Mutex;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.data.redis.connection.ClusterSlotHashUtil;

/**
 * Finds out whether a script may use only the keys of one hash slot. The client's configuration does not tell, because a proxy can hide shards behind one address. Such a proxy rejects a script with several keys, or runs it on the shard of the first. So keys are written one by one, and one script must then find them all. Thread-safe.
 */
final class Sharding {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");
    private static final Script PROBE = Script.read("probe");
    private static final Pattern REJECTION = Pattern.compile("(?i)CROSSSLOT|same (hash ?)?(slot|shard|server|node)");

    /** With two shards, all of them are on the same one in one of 500,000 cases. */
    private static final int PROBE_KEYS = 20;

    private final RedisDriver redis;
    private final String keyPrefix;
    private final String highestTokenKey;
    private final Mutex lock = new Mutex();
    private volatile @Nullable CompletableFuture<Boolean> probe;
    private volatile boolean isSharded;

    // Guarded by the lock
    private final Map<Integer, String> highestTokenKeysBySlot = new HashMap<>();
    private int nextSuffix;

    /** @param keyPrefix the beginning of the keys of all locks */
    Sharding(RedisDriver redis, String keyPrefix) {
        this.redis = redis;
        this.keyPrefix = keyPrefix;
        this.highestTokenKey = keyPrefix + "highest";
    }

    /** Completes when {@link #isSharded} is known. After a failure, the next call tries again. */
    CompletableFuture<Boolean> detect() {
        CompletableFuture<Boolean> started = probe;
        if (started != null && !started.isCompletedExceptionally()) {
            return started;
        }
        return lock.call(() -> {
            CompletableFuture<Boolean> latest = probe;
            if (latest == null || latest.isCompletedExceptionally()) {
                latest = (redis.isCluster() ? CompletableFuture.completedFuture(true) : probe())
                        .thenApply(found -> isSharded = found);
                probe = latest;
            }
            return latest;
        });
    }

    private CompletableFuture<Boolean> probe() {
        String nonce = new SecureNonces().hex();
        List<String> keys = IntStream.range(0, PROBE_KEYS)
                .mapToObj(number -> keyPrefix + "probe:" + number + ":" + nonce)
                .toList();
        List<Invocation> writes = keys.stream()
                .map(key -> new Invocation(List.of(key), List.of("write")))
                .toList();
        return CompletableFuture.allOf(redis.run(PROBE, writes).toArray(CompletableFuture<?>[]::new))
                .thenCompose(written -> redis.run(PROBE, List.of(new Invocation(keys, List.of("delete"))))
                        .get(0))
                .thenApply(deleted -> !deleted.get(0).equals((long) PROBE_KEYS))
                .exceptionallyCompose(failure -> isRejection(failure)
                        ? CompletableFuture.completedFuture(true)
                        : CompletableFuture.failedFuture(failure));
    }

    boolean isSharded() {
        return isSharded;
    }

    /** Notices that Redis has been split into shards since the probe. */
    void onFailure(Throwable failure) {
        if (!isSharded && isRejection(failure)) {
            isSharded = true;
            log.info("Redis has several shards now, so each lock gets a script of its own.");
        }
    }

    private static boolean isRejection(Throwable failure) {
        return REJECTION
                .matcher(String.valueOf(
                        NestedExceptionUtils.getMostSpecificCause(failure).getMessage()))
                .find();
    }

    /** Returns the key that has the highest token of all locks, or with shards of all locks in the slot of this one. */
    String highestTokenKey(String lockKey) {
        if (!isSharded) {
            return highestTokenKey;
        }
        int slot = slotOf(lockKey);
        lock.lock();
        try {
            // A hash tag would not work if the prefix has a brace, so all instances use the first number that fits
            while (!highestTokenKeysBySlot.containsKey(slot)) {
                String key = highestTokenKey + ":" + nextSuffix++;
                highestTokenKeysBySlot.putIfAbsent(slotOf(key), key);
            }
            return highestTokenKeysBySlot.get(slot);
        } finally {
            lock.unlock();
        }
    }

    private static int slotOf(String key) {
        return ClusterSlotHashUtil.calculateSlot(key.getBytes(StandardCharsets.UTF_8));
    }
}
