package io.coordination.jdbc.internal.dialect;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.transaction.CannotCreateTransactionException;

/** Recognizes that a pool was exhausted. Each pool has an exception of its own for that. */
public final class PoolTimeouts {

    private static final int MAX_CAUSES = 20;

    private PoolTimeouts() {}

    /** Whether there was no connection, although neither the database nor the network has reported an error. */
    public static boolean isCauseOf(Throwable failure) {
        List<Throwable> causes = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
        return causes.stream().anyMatch(PoolTimeouts::isMissingConnection)
                && causes.stream().anyMatch(SQLException.class::isInstance)
                && causes.stream().noneMatch(PoolTimeouts::isFromDriver);
    }

    /** Compares a name, because spring-jdbc is optional. */
    private static boolean isMissingConnection(Throwable cause) {
        return cause instanceof SQLTransientConnectionException
                || cause instanceof CannotCreateTransactionException
                || cause.getClass().getName().equals("org.springframework.jdbc.CannotGetJdbcConnectionException");
    }

    private static boolean isFromDriver(Throwable cause) {
        return cause instanceof IOException || (cause instanceof SQLException sql && sql.getSQLState() != null);
    }
}
