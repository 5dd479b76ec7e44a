package io.coordination.jdbc.internal.journal;

import io.coordination.jdbc.JournalTable;
import io.coordination.jdbc.internal.connection.AutoCommitRunner;
import io.coordination.jdbc.internal.connection.ConnectionPool.Purpose;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Catalog;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import io.coordination.jdbc.internal.dialect.GenericDialect;
import io.coordination.jdbc.internal.schema.FeatureTables;
import io.coordination.jdbc.internal.schema.TableLocation;
import io.coordination.jdbc.internal.sql.Sql;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.RowMapper;

/** Holds the names of the journal's tables, and runs statements against them. */
public final class JournalTables {

    /** Half the default lease, so that an unresponsive connection is replaced before the lease expires. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    final String step;
    final String end;
    final String lock;
    final String owner;
    public final JournalRows rows;
    public final TableLocation location;

    private final FeatureTables featureTables;
    private final AutoCommitRunner runner;

    public JournalTables(JournalTable table, String node, DataSource dataSource) {
        step = table.name();
        end = step + "_end";
        lock = step + "_lock";
        owner = step + "_owner";
        rows = new JournalRows(table.application(), node);
        featureTables = FeatureTables.of(table);
        runner = new AutoCommitRunner(dataSource, TIMEOUT, featureTables);
        location = new TableLocation(runner, end);
    }

    /**
     * Runs statements that do not need a shared transaction. As with a transaction, they may be retried after a
     * deadlock.
     */
    public <T> T runSeparately(Purpose purpose, Commit commit, Function<Statements, T> body) {
        return runner.run(purpose, jdbc -> Statements.runWithoutTransaction(jdbc, commit, body));
    }

    /** Runs a transaction without gap locks, which would block operations that insert their end records. */
    <T> T runInTransaction(Purpose purpose, Commit commit, Function<Statements, T> body) {
        Function<Dialect, List<String>> begin = dialect -> Stream.concat(
                        dialect.beginBulkStatements().stream(), dialect.settingStatements(commit).stream())
                .toList();
        return runner.run(purpose, jdbc -> Statements.runInTransaction(jdbc, begin, body));
    }

    <T> List<T> query(Purpose purpose, Function<Dialect, Sql> sql, RowMapper<T> mapper) {
        return runSeparately(
                purpose, Commit.MAY_BE_LOST, statements -> statements.query(sql.apply(statements.dialect), mapper));
    }

    boolean exist() {
        return runner.run(jdbc -> Catalog.hasTable(jdbc, step));
    }

    /** Throws {@link IllegalStateException} if a table is missing, or the database is not supported. */
    public void verifySchema() {
        try {
            boolean unused = runner.run(jdbc -> {
                Dialect dialect = Dialect.of(jdbc);
                if (dialect instanceof GenericDialect generic) {
                    throw new IllegalStateException(
                            "The database of durable operations must be PostgreSQL, MariaDB, MySQL or H2, but is "
                                    + generic.product() + ".");
                }
                dialect.requireLockSupport(jdbc);
                Stream.of(step, end, lock, owner)
                        .forEach(table -> jdbc.execute("select id from " + table + " where id = ''"));
                return true;
            });
            location.prepare();
        } catch (DataAccessException failure) {
            throw featureTables.translateFailure(failure, "durable operations cannot run: ");
        }
    }

    static Sql buildInsert(Dialect dialect, String target, List<List<Object>> rows) {
        return new Sql("insert into " + target + " ")
                .add(dialect.insertRows(rows))
                .add(dialect.ignoreDuplicateClause());
    }
}
