package io.coordination.spring.autoconfigure.internal.startup;

import io.coordination.spring.actuate.Boot3HealthIndicator;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.internal.hint.ValueHints;
import io.coordination.spring.job.SpringTasks;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.ClassUtils;

/**
 * Registers native image hints for the starter's resources and proxies, and for the classes of libraries that it finds
 * by name or reads by reflection.
 */
public final class StarterHints implements RuntimeHintsRegistrar {

    private static final List<String> OPTIONAL_LIBRARY_CLASSES = List.of(
            "com.alibaba.druid.proxy.jdbc.ConnectionProxyImpl",
            "com.baomidou.dynamic.datasource.annotation.DSTransactional",
            "com.fasterxml.jackson.databind.ObjectMapper",
            "com.mysql.cj.jdbc.JdbcConnection",
            "com.zaxxer.hikari.HikariCredentialsProvider",
            "io.lettuce.core.RedisClient",
            "io.r2dbc.spi.Connection",
            "io.r2dbc.spi.ConnectionFactory",
            "jakarta.persistence.EntityManager",
            "jakarta.persistence.FindOption",
            "jakarta.servlet.ServletRequest",
            "kotlin.reflect.full.KCallables",
            "kotlinx.coroutines.reactor.MonoKt",
            "net.javacrumbs.shedlock.core.LockProvider",
            "net.javacrumbs.shedlock.spring.annotation.SchedulerLock",
            "javax.cache.Cache",
            "javax.sql.DataSource",
            "org.hibernate.Session",
            "org.hibernate.engine.spi.SessionImplementor",
            "org.mybatis.spring.SqlSessionHolder",
            "org.postgresql.PGConnection",
            "org.postgresql.core.BaseConnection",
            "org.springframework.boot.jdbc.DataSourceBuilder",
            "org.springframework.cache.transaction.TransactionAwareCacheDecorator",
            "org.springframework.data.redis.connection.RedisConnectionFactory",
            "org.springframework.integration.support.locks.DistributedLock",
            "org.springframework.integration.support.locks.LockRegistry",
            "org.springframework.jdbc.core.JdbcTemplate",
            "org.springframework.orm.jpa.EntityManagerHolder",
            "org.springframework.security.core.Authentication",
            "org.springframework.transaction.TransactionExecution",
            "org.springframework.web.context.request.RequestContextHolder",
            "reactor.core.publisher.Mono",
            "redis.clients.jedis.Jedis",
            "tools.jackson.databind.json.JsonMapper");

    /** The starter finds public methods of these classes by name, most of them getters. */
    private static final List<String> CALLED_CLASSES = List.of(
            // Pools and unpooled data sources: their settings and their load
            "com.alibaba.druid.pool.DruidDataSource",
            "com.mchange.v2.c3p0.ComboPooledDataSource",
            "com.mysql.cj.jdbc.MysqlDataSource",
            "com.zaxxer.hikari.HikariDataSource",
            "com.zaxxer.hikari.pool.HikariPool",
            "org.apache.commons.dbcp2.BasicDataSource",
            "org.apache.tomcat.jdbc.pool.DataSource",
            "org.apache.tomcat.jdbc.pool.PoolProperties",
            "org.h2.jdbcx.JdbcDataSource",
            "org.mariadb.jdbc.MariaDbDataSource",
            "org.postgresql.ds.PGSimpleDataSource",
            "org.springframework.boot.autoconfigure.jdbc.JdbcConnectionDetails",
            "org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails",
            "org.springframework.jdbc.datasource.AbstractDriverBasedDataSource",
            // Connections: the status of their transaction
            "com.mysql.cj.NativeSession",
            "com.mysql.cj.jdbc.ConnectionImpl",
            "com.mysql.cj.protocol.a.NativeServerSession",
            "org.mariadb.jdbc.Connection",
            "org.mariadb.jdbc.client.context.BaseContext",
            "org.postgresql.jdbc.PgConnection",
            // Transaction managers: their data source
            "org.springframework.jdbc.datasource.DataSourceTransactionManager",
            "org.springframework.jdbc.support.JdbcTransactionManager",
            "org.springframework.orm.hibernate5.HibernateTransactionManager",
            "org.springframework.orm.jpa.JpaTransactionManager",
            "org.springframework.orm.jpa.hibernate.HibernateTransactionManager",
            // Others
            "java.lang.Runnable",
            "java.lang.Thread",
            "java.lang.Thread$Builder",
            "org.springframework.cache.CacheManager",
            "org.springframework.data.redis.connection.jedis.JedisConnectionFactory",
            "org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory",
            "org.springframework.jdbc.support.SQLExceptionTranslator",
            "org.springframework.orm.jpa.JpaDialect",
            "org.springframework.security.web.csrf.CsrfTokenRequestAttributeHandler$SupplierCsrfToken",
            "org.springframework.security.web.csrf.DefaultCsrfToken");

    private static final List<String> DRIVERS =
            List.of("com.mysql.cj.jdbc.Driver", "org.h2.Driver", "org.mariadb.jdbc.Driver", "org.postgresql.Driver");

    /** The starter reads or writes private fields of these classes. */
    private static final List<String> OPENED_CLASSES = List.of(
            "org.apache.commons.dbcp2.BasicDataSource",
            "org.hibernate.collection.spi.PersistentBag",
            "org.hibernate.collection.spi.PersistentIdentifierBag",
            "org.hibernate.collection.spi.PersistentList",
            "org.hibernate.collection.spi.PersistentMap",
            "org.hibernate.collection.spi.PersistentSet",
            "org.springframework.data.redis.cache.DefaultRedisCacheWriter");

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
        // In Spring 6, the second pattern matches only files in a subdirectory
        hints.resources().registerPattern("io/coordination/jdbc/*.sql");
        hints.resources().registerPattern("io/coordination/jdbc/**/*.sql");
        hints.resources().registerPattern("io/coordination/jdbc/liquibase.yaml");
        hints.resources().registerPattern("io/coordination/redis/*.lua");
        hints.resources().registerPattern("io/coordination/spring/internal/defaults-*.properties");
        hints.resources().registerPattern("io/coordination/spring/page/page.*");
        ReflectionHints reflection = hints.reflection();
        Stream.concat(OPENED_CLASSES.stream(), SpringTasks.WRAPPER_CLASS_NAMES.stream())
                .forEach(name -> ifPresent(name, classLoader, type -> registerFields(type, hints)));
        ValueHints.registerFields(SimpleKey.class, reflection);
        // The names of the properties are read from the fields
        ValueHints.registerFields(CoordinationProperties.class, reflection);
        Stream.of(
                        CacheManager.class.getName(),
                        "org.springframework.jdbc.support.SQLExceptionTranslator",
                        "org.springframework.orm.jpa.JpaDialect")
                .filter(name -> ClassUtils.isPresent(name, classLoader))
                .map(name -> AopProxyUtils.completeJdkProxyInterfaces(ClassUtils.resolveClassName(name, classLoader)))
                .forEach(hints.proxies()::registerJdkProxy);
        reflection.registerTypeIfPresent(
                classLoader, "org.springframework.data.redis.cache.RedisCache", MemberCategory.INVOKE_DECLARED_METHODS);
        reflection.registerTypeIfPresent(
                classLoader,
                "org.springframework.orm.jpa.JpaTransactionManager",
                type -> type.withMethod("createEntityManagerForTransaction", List.of(), ExecutableMode.INVOKE));
        ifPresent(Boot3HealthIndicator.TYPE, classLoader, hints.proxies()::registerJdkProxy);
        for (String name : Boot3HealthIndicator.REFLECTED) {
            reflection.registerTypeIfPresent(
                    classLoader, name, MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS, MemberCategory.INVOKE_PUBLIC_METHODS);
        }
        reflection.registerTypeIfPresent(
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
            reflection.registerTypeIfPresent(
                    classLoader, "org.hibernate.event.spi." + event + "Event", MemberCategory.INVOKE_PUBLIC_METHODS);
        }
        CALLED_CLASSES.forEach(
                name -> reflection.registerTypeIfPresent(classLoader, name, MemberCategory.INVOKE_PUBLIC_METHODS));
        DRIVERS.forEach(name ->
                reflection.registerTypeIfPresent(classLoader, name, MemberCategory.INVOKE_DECLARED_CONSTRUCTORS));
        OPTIONAL_LIBRARY_CLASSES.forEach(name -> reflection.registerTypeIfPresent(classLoader, name));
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
