package io.coordination.spring.autoconfigure.internal.startup;

import io.coordination.spring.actuate.Boot3HealthIndicator;
import io.coordination.spring.job.SpringTasks;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.ClassUtils;

/**
 * Registers native image hints for the SQL and Lua scripts, and for the classes that the starter uses to detect
 * optional libraries.
 */
public final class StarterHints implements RuntimeHintsRegistrar {

    private static final List<String> OPTIONAL_LIBRARY_CLASSES = List.of(
            "com.alibaba.druid.proxy.jdbc.ConnectionProxyImpl",
            "com.baomidou.dynamic.datasource.annotation.DSTransactional",
            "com.fasterxml.jackson.databind.ObjectMapper",
            "com.zaxxer.hikari.HikariCredentialsProvider",
            "com.zaxxer.hikari.HikariDataSource",
            "io.lettuce.core.RedisClient",
            "io.r2dbc.spi.Connection",
            "io.r2dbc.spi.ConnectionFactory",
            "jakarta.persistence.EntityManager",
            "jakarta.persistence.FindOption",
            "kotlin.reflect.full.KCallables",
            "kotlinx.coroutines.reactor.MonoKt",
            "net.javacrumbs.shedlock.core.LockProvider",
            "net.javacrumbs.shedlock.spring.annotation.SchedulerLock",
            "javax.cache.Cache",
            "javax.sql.DataSource",
            "org.hibernate.Session",
            "org.mybatis.spring.SqlSessionHolder",
            "org.postgresql.PGConnection",
            "org.springframework.boot.jdbc.DataSourceBuilder",
            "org.springframework.cache.transaction.TransactionAwareCacheDecorator",
            "org.springframework.data.redis.connection.RedisConnectionFactory",
            "org.springframework.integration.support.locks.DistributedLock",
            "org.springframework.integration.support.locks.LockRegistry",
            "org.springframework.jdbc.core.JdbcTemplate",
            "org.springframework.orm.jpa.EntityManagerHolder",
            "org.springframework.transaction.TransactionExecution",
            "org.springframework.web.context.request.RequestContextHolder",
            "reactor.core.publisher.Mono",
            "redis.clients.jedis.Jedis",
            "tools.jackson.databind.json.JsonMapper");

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
        // In Spring 6, the second pattern matches only files in a subdirectory
        hints.resources().registerPattern("io/coordination/jdbc/*.sql");
        hints.resources().registerPattern("io/coordination/jdbc/**/*.sql");
        hints.resources().registerPattern("io/coordination/jdbc/liquibase.yaml");
        hints.resources().registerPattern("io/coordination/redis/*.lua");
        hints.resources().registerPattern("io/coordination/spring/internal/defaults-*.properties");
        hints.resources().registerPattern("io/coordination/spring/page/page.*");
        SpringTasks.WRAPPER_CLASS_NAMES.forEach(
                name -> ifPresent(name, classLoader, type -> registerFields(type, hints)));

        registerFields(SimpleKey.class, hints);
        hints.reflection()
                .registerTypeIfPresent(
                        classLoader,
                        "org.springframework.data.redis.cache.RedisCache",
                        MemberCategory.INVOKE_DECLARED_METHODS);
        ifPresent(
                "org.springframework.data.redis.cache.DefaultRedisCacheWriter",
                classLoader,
                type -> registerFields(type, hints));
        ifPresent(Boot3HealthIndicator.TYPE, classLoader, hints.proxies()::registerJdkProxy);
        for (String name : Boot3HealthIndicator.REFLECTED) {
            hints.reflection()
                    .registerTypeIfPresent(
                            classLoader,
                            name,
                            MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS,
                            MemberCategory.INVOKE_PUBLIC_METHODS);
        }
        hints.reflection()
                .registerTypeIfPresent(
                        classLoader,
                        "redis.clients.jedis.UnifiedJedis",
                        type -> type.withMethod("pipelined", List.of(), ExecutableMode.INVOKE));
        if (ClassUtils.isPresent("io.r2dbc.spi.Connection", classLoader)) {
            hints.proxies()
                    .registerJdkProxy(
                            TypeReference.of("io.r2dbc.spi.Connection"), TypeReference.of("io.r2dbc.spi.Wrapped"));
        }
        for (String event :
                List.of("Load", "Persist", "PreUpdate", "PreDelete", "PreCollectionUpdate", "PreCollectionRemove")) {
            hints.reflection()
                    .registerTypeIfPresent(
                            classLoader,
                            "org.hibernate.event.spi." + event + "Event",
                            MemberCategory.INVOKE_PUBLIC_METHODS);
        }
        hints.reflection()
                .registerType(Thread.class, MemberCategory.INVOKE_PUBLIC_METHODS)
                .registerTypeIfPresent(classLoader, "java.lang.Thread$Builder", MemberCategory.INVOKE_PUBLIC_METHODS);
        OPTIONAL_LIBRARY_CLASSES.forEach(name -> hints.reflection().registerTypeIfPresent(classLoader, name));
    }

    /** Registers the fields individually, because Spring 6 and 7 use different member categories for all fields. */
    private static void registerFields(Class<?> type, RuntimeHints hints) {
        try {
            List.of(type.getDeclaredFields()).forEach(hints.reflection()::registerField);
        } catch (NoClassDefFoundError missingLibrary) {
            // A field has a type of a library that the application lacks, so the application cannot use this class
        }
    }

    private static void ifPresent(String name, @Nullable ClassLoader classLoader, Consumer<Class<?>> action) {
        if (ClassUtils.isPresent(name, classLoader)) {
            action.accept(ClassUtils.resolveClassName(name, classLoader));
        }
    }
}
