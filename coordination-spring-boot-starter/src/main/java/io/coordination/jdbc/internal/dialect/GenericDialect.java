package io.coordination.jdbc.internal.dialect;

import org.springframework.jdbc.core.JdbcOperations;

/**
 * The dialect for databases that do not support locks and shared states. The fencing guard, the inbox and the outbox
 * still work, because they need only standard SQL.
 */
public record GenericDialect(String product) implements Dialect {

    @Override
    public String now() {
        throw unsupportedDatabase();
    }

    @Override
    public boolean isSupported() {
        return false;
    }

    @Override
    public boolean hasNetworkTimeout() {
        return product.equals("Oracle") || product.equals("Microsoft SQL Server");
    }

    @Override
    public void requireLockSupport(JdbcOperations jdbc) {
        throw unsupportedDatabase();
    }

    private IllegalStateException unsupportedDatabase() {
        return new IllegalStateException(
                "Locks, jobs, shared states and durable work are supported on PostgreSQL, MariaDB, MySQL and H2, but not on "
                        + product
                        + ". Set coordination.jdbc.data-source to the DataSource of a supported database. Without"
                        + " durable operations, durable topics and timers, coordination.store=redis or peers works too.");
    }
}
