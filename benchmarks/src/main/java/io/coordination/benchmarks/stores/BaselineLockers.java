package io.coordination.benchmarks.stores;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Baseline lockers that acquire and release a lock with one plain SQL statement or Redis command each, without a
 * library. They cannot wait, so threads must not share keys.
 */
final class BaselineLockers {

    private static final Duration EXPIRY = Duration.ofSeconds(30);
    private static final String OWNER = "me";
    private static final String FREE = "";

    private BaselineLockers() {}

    static Locker insertLocker(Instance instance) {
        JdbcTemplate jdbc = instance.bean(JdbcTemplate.class);
        createTable(jdbc, "bare_new");
        return key -> {
            requireChanged(jdbc.update("insert into bare_new values (?, ?)", key, OWNER) == 1, key);
            requireChanged(jdbc.update("delete from bare_new where name = ? and owner = ?", key, OWNER) == 1, key);
        };
    }

    static Locker updateLocker(Instance instance) {
        JdbcTemplate jdbc = instance.bean(JdbcTemplate.class);
        createTable(jdbc, "bare_reused");
        jdbc.update(IntStream.range(0, Throughput.MANY_THREADS)
                .mapToObj(KeyPattern::reusedKeys)
                .flatMap(List::stream)
                .map(key -> "('" + key + "', '" + FREE + "')")
                .collect(Collectors.joining(", ", "insert into bare_reused values ", "")));
        String update = "update bare_reused set owner = ? where name = ? and owner = ?";
        return key -> {
            requireChanged(jdbc.update(update, OWNER, key, FREE) == 1, key);
            requireChanged(jdbc.update(update, FREE, key, OWNER) == 1, key);
        };
    }

    static Locker redisLocker(Instance instance) {
        StringRedisTemplate redis = instance.bean(StringRedisTemplate.class);
        return key -> {
            String name = "bare:" + key;
            requireChanged(Boolean.TRUE.equals(redis.opsForValue().setIfAbsent(name, OWNER, EXPIRY)), key);
            requireChanged(Boolean.TRUE.equals(redis.delete(name)), key);
        };
    }

    private static void createTable(JdbcTemplate jdbc, String table) {
        jdbc.execute("create table " + table + " (name varchar(64) primary key, owner varchar(64) not null)");
    }

    private static void requireChanged(boolean changed, String key) {
        if (!changed) {
            throw new IllegalStateException("A baseline call did not change " + key + ". Threads must not share keys.");
        }
    }
}
