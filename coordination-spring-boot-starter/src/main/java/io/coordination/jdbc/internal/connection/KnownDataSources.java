package io.coordination.jdbc.internal.connection;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/** Finds the pool or driver behind a wrapped data source and reads its current settings. */
public final class KnownDataSources {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");
    private static final int MAX_WRAPPER_DEPTH = 20;

    private static final String HIKARI = "com.zaxxer.hikari.HikariDataSource";

    /** By name, because all of these classes are optional dependencies. */
    private static final List<String> POOLS = List.of(
            "com.alibaba.druid.pool.DruidDataSource",
            "com.mchange.v2.c3p0.ComboPooledDataSource",
            HIKARI,
            "org.apache.commons.dbcp2.BasicDataSource",
            "org.apache.tomcat.jdbc.pool.DataSource");

    private static final List<String> UNPOOLED = List.of(
            "org.springframework.jdbc.datasource.AbstractDriverBasedDataSource",
            "org.postgresql.ds.PGSimpleDataSource",
            "org.mariadb.jdbc.MariaDbDataSource",
            "com.mysql.cj.jdbc.MysqlDataSource",
            "org.h2.jdbcx.JdbcDataSource");

    /** Pools come first, because a pool also unwraps to the data source of its driver, which lacks its settings. */
    private static final SingletonSupplier<List<Class<?>>> PRESENT_TYPES =
            SingletonSupplier.of(() -> Stream.concat(POOLS.stream(), UNPOOLED.stream())
                    .filter(name -> ClassUtils.isPresent(name, KnownDataSources.class.getClassLoader()))
                    .<Class<?>>map(name -> ClassUtils.resolveClassName(name, KnownDataSources.class.getClassLoader()))
                    .toList());

    private static final ClassValue<Optional<Method>> URL_GETTERS = new ClassValue<>() {
        @Override
        protected Optional<Method> computeValue(Class<?> type) {
            return Stream.of("getJdbcUrl", "getUrl")
                    .flatMap(name -> Stream.ofNullable(ClassUtils.getMethodIfAvailable(type, name)))
                    .filter(Method::trySetAccessible)
                    .findFirst();
        }
    };

    private KnownDataSources() {}

    /** Unwraps a proxy that would return the connection of the caller's transaction. */
    public static DataSource unwrapTransactionAwareProxy(DataSource dataSource) {
        return dataSource instanceof TransactionAwareDataSourceProxy proxy
                ? Objects.requireNonNull(proxy.getTargetDataSource())
                : dataSource;
    }

    /** Whether the data source chooses a database for each connection, such as that of a tenant. */
    public static boolean isRouted(@Nullable DataSource dataSource) {
        return dataSource instanceof AbstractRoutingDataSource
                || dataSource instanceof DelegatingDataSource proxy && isRouted(proxy.getTargetDataSource());
    }

    /** Returns the data source itself unless it is routed. Returns null if its router has no default target. */
    public static @Nullable DataSource defaultTarget(@Nullable DataSource dataSource) {
        if (dataSource instanceof AbstractRoutingDataSource router) {
            return defaultTarget(router.getResolvedDefaultDataSource());
        }
        return dataSource instanceof DelegatingDataSource proxy && isRouted(proxy)
                ? defaultTarget(proxy.getTargetDataSource())
                : dataSource;
    }

    /** Whether the data source is itself a pool or a driver of a known kind, rather than a wrapper. */
    public static boolean isKnown(DataSource dataSource) {
        return findKind(dataSource) != null;
    }

    /**
     * Returns the pool or driver that the data source selects for the calling thread, or null if it is of an unknown kind or none is selected.
     */
    public static @Nullable DataSource findPool(DataSource outermost) {
        DataSource layer = outermost;
        try {
            for (int depth = 0; layer != null && depth < MAX_WRAPPER_DEPTH; depth++) {
                if (isKnown(layer)) {
                    return layer;
                }
                layer = unwrap(layer);
            }
        } catch (Exception | LinkageError failure) {
            log.debug("Could not find the pool behind a data source", failure);
        }
        return null;
    }

    /** Whether the data source is a HikariCP pool, behind nothing that could choose another database or schema than its settings name. */
    static boolean isPlainHikariPool(@Nullable DataSource dataSource) {
        if (dataSource == null) {
            return false;
        }
        boolean onlyDelegates = dataSource instanceof Advised proxy
                ? proxy.getAdvisorCount() == 0 || proxy instanceof ScopedObject
                : dataSource.getClass() == LazyConnectionDataSourceProxy.class;
        try {
            return onlyDelegates
                    ? isPlainHikariPool(unwrap(dataSource))
                    : dataSource.getClass().getName().equals(HIKARI);
        } catch (Exception failure) {
            log.debug("Could not find the pool behind a data source", failure);
            return false;
        }
    }

    /** Like {@link #isPlainHikariPool}, but also accepts a router that only chooses among such pools. */
    public static boolean selectsPlainHikariPool(@Nullable DataSource dataSource) {
        if (dataSource instanceof LazyConnectionDataSourceProxy lazy
                && lazy.getClass() == LazyConnectionDataSourceProxy.class) {
            return selectsPlainHikariPool(lazy.getTargetDataSource());
        }
        if (!(dataSource instanceof AbstractRoutingDataSource router)) {
            return isPlainHikariPool(dataSource);
        }
        return Stream.of("getConnection", "determineTargetDataSource")
                        .map(name -> ReflectionUtils.findMethod(router.getClass(), name))
                        .allMatch(method ->
                                method != null && method.getDeclaringClass() == AbstractRoutingDataSource.class)
                && Stream.concat(
                                router.getResolvedDataSources().values().stream(),
                                Stream.ofNullable(router.getResolvedDefaultDataSource()))
                        .allMatch(KnownDataSources::isPlainHikariPool);
    }

    /** Returns null if the pool does not expose its settings. */
    static @Nullable ConnectionSettings readSettings(DataSource pool) {
        String kind = Objects.requireNonNull(findKind(pool));
        if (UNPOOLED.contains(kind)) {
            // A data source that shares a single connection cannot open new ones
            return pool instanceof SingleConnectionDataSource
                    ? null
                    : new ConnectionSettings(pool::getConnection, null, null, List.of());
        }
        return kind.equals(HIKARI) ? HikariSettingsReader.of(pool) : readProperties(pool);
    }

    /** Returns the URL that is configured for a pool, without reading its credentials. */
    static @Nullable Object readUrl(DataSource pool) {
        return URL_GETTERS
                .get(pool.getClass())
                .map(getter -> ReflectionUtils.invokeMethod(getter, pool))
                .orElse(null);
    }

    private static @Nullable String findKind(DataSource layer) {
        for (Class<?> type = layer.getClass();
                type != null && !(layer instanceof Advised);
                type = type.getSuperclass()) {
            if (POOLS.contains(type.getName()) || UNPOOLED.contains(type.getName())) {
                return type.getName();
            }
        }
        return null;
    }

    private static @Nullable DataSource unwrap(DataSource wrapper) throws Exception {
        if (wrapper instanceof Advised proxy) {
            // This also resolves the current target of a bean that is refreshed with new credentials
            return (DataSource) proxy.getTargetSource().getTarget();
        }
        if (wrapper instanceof DelegatingDataSource delegating) {
            return delegating.getTargetDataSource();
        }
        for (Class<?> type : PRESENT_TYPES.obtain()) {
            if (wrapper.isWrapperFor(type)) {
                return (DataSource) wrapper.unwrap(type);
            }
        }
        return null;
    }

    /** Reads the settings of Tomcat, DBCP2, Druid or c3p0, which differ only in their names. */
    private static @Nullable ConnectionSettings readProperties(DataSource pool) {
        Object settings = Objects.requireNonNullElse(readProperty(pool, "poolProperties"), pool);
        String url = (String) readProperty(settings, "url", "jdbcUrl");
        Object properties = readProperty(settings, "dbProperties", "connectProperties", "properties");
        DirectFieldAccessor fields = new DirectFieldAccessor(pool);
        if (properties == null && fields.isReadableProperty("connectionProperties")) {
            // DBCP2 has no public getter for them
            properties = fields.getPropertyValue("connectionProperties");
        }
        Object initSql = readProperty(settings, "initSQL", "connectionInitSqls");
        return url == null
                ? null
                : new ConnectionSettings(
                        ConnectionSettings.createOpener(
                                url,
                                (String) readProperty(settings, "driverClassName", "driverClass"),
                                properties instanceof Map<?, ?> map ? map : Map.of(),
                                (String) readProperty(settings, "username", "user"),
                                (String) readProperty(settings, "password")),
                        (String) readProperty(settings, "defaultCatalog"),
                        (String) readProperty(settings, "defaultSchema"),
                        (initSql instanceof Collection<?> all ? all.stream() : Stream.ofNullable(initSql))
                                .map(String::valueOf)
                                .toList());
    }

    /** Returns the first of these properties that the object has. */
    static @Nullable Object readProperty(Object settings, String... names) {
        BeanWrapperImpl accessor = new BeanWrapperImpl(settings);
        return Stream.of(names)
                .filter(accessor::isReadableProperty)
                .findFirst()
                .map(accessor::getPropertyValue)
                .orElse(null);
    }
}
