package io.coordination.spring.fresh;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;

/**
 * Reads from the JDBC driver whether a transaction has begun on the server, which reports this status with every
 * response. JDBC has no API for this, so each driver needs its own accessor.
 */
enum DriverTransactionStatus {
    POSTGRESQL(
            "org.postgresql.core.BaseConnection",
            List.of("getTransactionState"),
            state -> !state.toString().equals("IDLE")),
    MARIADB("org.mariadb.jdbc.Connection", List.of("getContext", "getServerStatus"), flags -> ((int) flags & 1) != 0),
    MYSQL(
            "com.mysql.cj.jdbc.JdbcConnection",
            List.of("getSession", "getServerSession", "inTransactionOnServer"),
            Boolean.TRUE::equals);

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private final @Nullable Class<?> type;

    @SuppressWarnings("ImmutableEnumChecker") // immutable, created by List.of
    private final List<String> getters;

    @SuppressWarnings("ImmutableEnumChecker") // stateless
    private final Predicate<Object> isInTransaction;

    DriverTransactionStatus(String type, List<String> getters, Predicate<Object> isInTransaction) {
        ClassLoader loader = DriverTransactionStatus.class.getClassLoader();
        this.type = ClassUtils.isPresent(type, loader) ? ClassUtils.resolveClassName(type, loader) : null;
        this.getters = getters;
        this.isInTransaction = isInTransaction;
    }

    /**
     * Returns false only if the driver knows that the transaction has not run any statement. Requires no round trip.
     */
    static boolean mayHaveRunStatements(Connection connection) throws SQLException {
        for (DriverTransactionStatus driver : values()) {
            if (driver.type != null && connection.isWrapperFor(driver.type)) {
                return driver.readStatus(connection.unwrap(driver.type));
            }
        }
        return true;
    }

    private boolean readStatus(Object connection) {
        try {
            Object value = connection;
            for (String getter : getters) {
                value = value.getClass().getMethod(getter).invoke(value);
            }
            return isInTransaction.test(value);
        } catch (ReflectiveOperationException | RuntimeException incompatibleVersion) {
            log.debug(
                    "Cannot determine from the {} driver whether its transaction has begun", this, incompatibleVersion);
            return true;
        }
    }
}
