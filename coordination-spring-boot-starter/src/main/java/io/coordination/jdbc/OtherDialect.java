package io.coordination.jdbc;

import java.util.List;
import org.springframework.jdbc.core.JdbcOperations;

/** A database without locks and shared states. The fencing guard, the inbox and the outbox need only standard SQL. */
record OtherDialect(String product) implements Dialect {

    @Override
    public String now() {
        throw refusal();
    }

    @Override
    public boolean hasNetworkTimeout() {
        return product.equals("Oracle") || product.equals("Microsoft SQL Server");
    }

    @Override
    public void requireLocks(JdbcOperations jdbc) {
        throw refusal();
    }

    @Override
    public List<LeaseRow> take(JdbcOperations jdbc, TakeRules rules, List<Claim> claims) {
        throw refusal();
    }

    private IllegalStateException refusal() {
        return new IllegalStateException(
                "Locks and shared states work on PostgreSQL, MariaDB, MySQL and H2, and not on " + product
                        + ". Name the DataSource of such a database in coordination.jdbc.data-source, or let the instances"
                        + " arbitrate: coordination.store=peers.");
    }
}
