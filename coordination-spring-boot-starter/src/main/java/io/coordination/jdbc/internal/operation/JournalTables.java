package io.coordination.jdbc.internal.operation;

import io.coordination.jdbc.JournalTable;
import io.coordination.jdbc.internal.connection.Connections;
import io.coordination.jdbc.internal.connection.Connections.Purpose;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableLocation;
import io.coordination.jdbc.internal.schema.TableSet;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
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

    private final TableSet tables;
    private final Database database;

    public JournalTables(JournalTable table, String node, OwnConnections own, Connections connections) {
        step = table.name();
        end = step + "_end";
        lock = step + "_lock";
        owner = step + "_owner";
        rows = new JournalRows(table.application(), node);
        tables = new TableSet(Feature.OPERATION, step);
        database = new Database(connections, TIMEOUT, tables);
        location = new TableLocation(own, tables, end);
    }

    /**
     * Runs statements that do not need a shared transaction. As with a transaction, they may be retried after a
     * deadlock.
     */
    public <T> T runSeparately(Commit commit, Function<Statements, T> body) {
        return database.pipeline(Purpose.OTHER, commit, body);
    }

    <T> T runRenewal(Function<Statements, T> body) {
        return database.pipeline(Purpose.RENEWAL, Commit.MAY_BE_LOST, body);
    }

    /** Runs a transaction without gap locks, which would block operations that insert their end records. */
    <T> T runInTransaction(Commit commit, Function<Statements, T> body) {
        return database.inOwnTransaction(dialect -> dialect.beginWithoutGapLocks(commit), body);
    }

    <T> List<T> query(Function<Dialect, Sql> sql, RowMapper<T> mapper) {
        return database.query(Purpose.OTHER, sql, mapper);
    }

    public boolean exist() {
        return tables.exists(database);
    }

    /** Throws {@link IllegalStateException} if a table is missing, or the database is not supported. */
    public void verifySchema() {
        tables.require(database, "durable operations cannot run: ");
        location.prepare();
    }

    static Sql buildInsert(Dialect dialect, String target, List<List<Object>> rows) {
        return new Sql("insert into " + target + " ").add(dialect.insertRows(rows));
    }
}
