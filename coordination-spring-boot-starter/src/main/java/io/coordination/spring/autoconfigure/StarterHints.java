package io.coordination.spring.autoconfigure;

import io.coordination.spring.job.SpringTasks;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/** Hints for native images: scripts, and classes by which the starter detects optional libraries. */
final class StarterHints implements RuntimeHintsRegistrar {

    private static final List<String> LIBRARIES = List.of(
            "com.zaxxer.hikari.HikariDataSource",
            "io.lettuce.core.RedisClient",
            "net.javacrumbs.shedlock.core.LockProvider",
            "org.hibernate.Session",
            "org.postgresql.PGConnection",
            "org.springframework.integration.support.locks.DistributedLock",
            "org.springframework.jdbc.core.JdbcTemplate",
            "org.springframework.transaction.TransactionExecution",
            "reactor.core.publisher.Mono",
            "redis.clients.jedis.Jedis");

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
        hints.resources().registerPattern("io/coordination/jdbc/*.sql");
        hints.resources().registerPattern("io/coordination/redis/*.lua");
        hints.resources().registerPattern("io/coordination/spring/page/page.*");
        SpringTasks.WRAPPERS.forEach(name ->
                hints.reflection().registerTypeIfPresent(classLoader, name, MemberCategory.ACCESS_DECLARED_FIELDS));
        LIBRARIES.forEach(name -> hints.reflection().registerTypeIfPresent(classLoader, name));
    }
}
