package io.coordination.jdbc;

import static io.coordination.jdbc.DurableInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import io.coordination.support.server.MariaDb;
import io.coordination.support.server.MySql;
import io.coordination.support.server.Postgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** A new database with the tables as release 0.3 creates them, which counts the rows that its statements read. */
final class MeasuredDatabase implements AutoCloseable {

    private static final String DIGITS = "(select 0 as d"
            + IntStream.range(1, 10)
                    .mapToObj(digit -> " union all select " + digit)
                    .collect(Collectors.joining()) + ")";

    final HikariDataSource pool = new HikariDataSource();
    final boolean isPostgres;

    private final JdbcTemplate admin;
    private int markers;

    MeasuredDatabase(RealDatabase kind, String... scripts) {
        isPostgres = kind == RealDatabase.POSTGRESQL;
        String url = switch (kind) {
            case POSTGRESQL -> Postgres.start().getURL() + "&user=postgres";
            case MARIADB -> MariaDb.start().getUrl();
            default -> MySql.url("measured" + UUID.randomUUID().toString().replace("-", ""));
        };
        DataSource unpooled = new DriverManagerDataSource(url);
        admin = new JdbcTemplate(unpooled);
        Stream.of(scripts).forEach(script -> RealDatabase.runScript(unpooled, script, UnaryOperator.identity()));
        admin.execute("create table marker (id int primary key)");
        if (isPostgres) {
            // The statistics then still describe empty tables, as they do at the start of a backlog
            admin.execute("vacuum analyze");
            admin.queryForList("select relname from pg_stat_user_tables", String.class)
                    .forEach(table -> admin.execute("alter table " + table + " set (autovacuum_enabled = off)"));
        }
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(2);
        pool.setMinimumIdle(0);
    }

    /**
     * Adds rows to a table. In the values, {@code n} is the number of the row, and {@code id} 32 digits that differ for
     * each.
     */
    void fill(String table, int tenThousands, String values) {
        admin.execute("insert into " + table + " select " + values
                + " from (select n, md5(concat(n, '')) as id from (select 1 + a.d + 10 * b.d + 100 * c.d + 1000 * d.d + 10000 * e.d as n from "
                + Stream.of("a", "b", "c", "d", "e")
                        .map(alias -> DIGITS + " " + alias)
                        .collect(Collectors.joining(", "))
                + " where e.d < " + tenThousands + ") numbers) numbered");
    }

    /**
     * Returns the rows and index entries that have been read so far. PostgreSQL reports them when a connection ends, so
     * the caller must have closed all but those of the pool and of a backup.
     */
    long rowsRead() {
        if (!isPostgres) {
            return admin.query("show global status like 'Handler_read%'", (row, index) -> row.getLong(2)).stream()
                    .mapToLong(Long::longValue)
                    .sum();
        }
        Optional.ofNullable(pool.getHikariPoolMXBean()).ifPresent(HikariPoolMXBean::softEvictConnections);
        eventually(() -> assertThat(
                        admin.queryForList(
                                "select query from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid() and state <> 'idle in transaction'"))
                .isEmpty());
        admin.update("insert into marker values (?)", ++markers);
        eventually(() -> assertThat(admin.queryForObject(
                        "select n_tup_ins from pg_stat_user_tables where relname = 'marker'", Integer.class))
                .isEqualTo(markers));
        return Objects.requireNonNull(admin.queryForObject(
                "select (select sum(seq_tup_read) from pg_stat_user_tables) + (select sum(idx_tup_read) from pg_stat_user_indexes)",
                Long.class));
    }

    /** Does what PostgreSQL does within a minute. The other databases do it at once. */
    void updateStatistics() {
        if (isPostgres) {
            admin.execute("analyze");
        }
    }

    /** Opens a transaction with a snapshot, as a backup does. */
    Connection beginBackup() throws SQLException {
        Connection connection = Objects.requireNonNull(admin.getDataSource()).getConnection();
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        connection.setAutoCommit(false);
        new JdbcTemplate(new SingleConnectionDataSource(connection, true)).execute("select * from marker");
        return connection;
    }

    @Override
    public void close() {
        pool.close();
    }
}
