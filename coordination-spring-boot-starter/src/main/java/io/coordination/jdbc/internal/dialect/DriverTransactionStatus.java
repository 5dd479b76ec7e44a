package io.coordination.jdbc.internal.dialect;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;

/**
 * Reads from the JDBC driver the status of the transaction, which the server reports with every response. This requires
 * no round trip. JDBC has no API for it, so each driver needs its own accessor.
 */
@SuppressWarnings("ImmutableEnumChecker") // the list is immutable, and the function is stateless
public enum DriverTransactionStatus {
    POSTGRESQL("org.postgresql.core.BaseConnection", List.of("getTransactionState"), Object::toString),
    MARIADB(
            "org.mariadb.jdbc.Connection",
            List.of("getContext", "getServerStatus"),
            flags -> ((int) flags & 1) == 0 ? "IDLE" : "OPEN"),
    MYSQL(
            "com.mysql.cj.jdbc.JdbcConnection",
            List.of("getSession", "getServerSession", "inTransactionOnServer"),
            isOpen -> Boolean.TRUE.equals(isOpen) ? "OPEN" : "IDLE");

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /** {@code ConnectionState.STATE_AUTOCOMMIT} of MariaDB's driver. */
    private static final int AUTO_COMMIT_IS_SET = 8;

    /** Wraps the connections of a Druid pool that has filters. */
    private static final @Nullable Class<?> DRUID_PROXY_TYPE =
            findClass("com.alibaba.druid.proxy.jdbc.ConnectionProxyImpl");

    private final @Nullable Class<?> type;
    private final List<String> getters;

    /** Returns the status under the name that PostgreSQL's driver uses. */
    private final Function<Object, String> toStatus;

    private final Map<Class<?>, Method> gettersByClass = new ConcurrentHashMap<>();

    DriverTransactionStatus(String type, List<String> getters, Function<Object, String> toStatus) {
        this.type = findClass(type);
        this.getters = getters;
        this.toStatus = toStatus;
    }

    private static @Nullable Class<?> findClass(String name) {
        ClassLoader loader = DriverTransactionStatus.class.getClassLoader();
        return ClassUtils.isPresent(name, loader) ? ClassUtils.resolveClassName(name, loader) : null;
    }

    /** Whether the pool parses each statement, and may reject a block or several statements at once. */
    static boolean isParsedByPool(Connection connection) throws SQLException {
        return DRUID_PROXY_TYPE != null && connection.isWrapperFor(DRUID_PROXY_TYPE);
    }

    /** Returns false only if the driver knows that the transaction has not run any statement. */
    public static boolean mayHaveRunStatements(Connection connection) throws SQLException {
        return !"IDLE".equals(read(connection));
    }

    /** Returns whether PostgreSQL has aborted the transaction, or null if the driver does not tell. */
    static @Nullable Boolean isAborted(Connection connection) throws SQLException {
        String status = read(connection);
        return status == null ? null : status.equals("FAILED");
    }

    /**
     * Makes MariaDB's driver keep the auto-commit mode when it reconnects. It forgets to if it has already reconnected
     * within {@code setAutoCommit}, and would then commit each statement of the transaction.
     *
     * @return an object that each reconnect replaces, or null for another driver
     */
    public static @Nullable Object keepAutoCommitMode(Connection connection) {
        try {
            if (MARIADB.type != null && connection.isWrapperFor(MARIADB.type)) {
                Object context = MARIADB.type.getMethod("getContext").invoke(connection.unwrap(MARIADB.type));
                context.getClass().getMethod("addStateFlag", int.class).invoke(context, AUTO_COMMIT_IS_SET);
                return context;
            }
        } catch (SQLException | ReflectiveOperationException | RuntimeException closedOrIncompatible) {
            log.debug("Cannot make the driver keep its auto-commit mode", closedOrIncompatible);
        }
        return null;
    }

    /** Returns the driver's own connection, or the given one if the driver is unknown. */
    public static Connection unwrap(Connection connection) {
        try {
            DriverTransactionStatus driver = of(connection);
            return driver == null ? connection : (Connection) connection.unwrap(driver.type);
        } catch (SQLException closed) {
            return connection;
        }
    }

    private static @Nullable DriverTransactionStatus of(Connection connection) throws SQLException {
        for (DriverTransactionStatus driver : values()) {
            if (driver.type != null && connection.isWrapperFor(driver.type)) {
                return driver;
            }
        }
        return null;
    }

    private static @Nullable String read(Connection connection) throws SQLException {
        DriverTransactionStatus driver = of(connection);
        return driver == null ? null : driver.readStatus(connection.unwrap(driver.type));
    }

    private @Nullable String readStatus(Object connection) {
        try {
            Object value = connection;
            for (String getter : getters) {
                value = gettersByClass
                        .computeIfAbsent(value.getClass(), owner -> ClassUtils.getMethod(owner, getter))
                        .invoke(value);
            }
            return toStatus.apply(value);
        } catch (ReflectiveOperationException | RuntimeException incompatibleVersion) {
            log.debug("Cannot read the status of a transaction from the {} driver", this, incompatibleVersion);
            return null;
        }
    }
}
