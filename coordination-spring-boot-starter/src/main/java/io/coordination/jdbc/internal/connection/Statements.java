package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Dialect.TemporarySetting;
import io.coordination.jdbc.internal.dialect.Sql;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;
import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.RowMapperResultSetExtractor;

/**
 * Runs statements in order on one connection. If the database supports pipelining, they are buffered until
 * {@link #send} and share one round trip, so results are complete only after that call.
 */
public final class Statements {

    private record PendingStatement(Sql sql, ResultSetExtractor<?> rows, IntConsumer count) {}

    public final Dialect dialect;

    private final Session jdbc;
    private final boolean isPipelined;
    private final List<PendingStatement> pending = new ArrayList<>();

    private final List<Runnable> afterSend = new ArrayList<>();

    /**
     * Statements that are prepended to each round trip outside a transaction. Such a round trip gets an explicit
     * transaction, because the driver may split it, and the settings would end with the first part.
     */
    private List<String> settings = List.of();

    /** Null outside {@link #runInTransaction}. */
    private @Nullable ReplayCheck replay;

    private boolean hasSent;

    public Statements(Session jdbc) {
        this.jdbc = jdbc;
        this.dialect = jdbc.dialect();
        this.isPipelined = dialect.canSendTogether(jdbc);
    }

    /** Runs statements in one transaction, on a connection in auto-commit mode. */
    public static <T> T runInTransaction(
            Session jdbc, Function<Dialect, List<String>> begin, Function<Statements, T> body) {
        Statements statements = new Statements(jdbc);
        statements.replay = ReplayCheck.start(jdbc);
        List<TemporarySetting> temporary = statements.dialect.temporarySettings(jdbc);
        try {
            temporary.forEach(setting -> statements.execute(new Sql(setting.set())));
            begin.apply(statements.dialect).forEach(sql -> statements.execute(new Sql(sql)));
            T result = body.apply(statements);
            statements.commit();
            temporary.forEach(setting -> statements.execute(new Sql(setting.reset())));
            statements.send();
            return result;
        } catch (RuntimeException | Error failure) {
            rollBack(jdbc, temporary, failure);
            throw failure;
        }
    }

    /** Adds a commit. A transaction of one round trip may be replayed, because none of its results has been used. */
    public void commit() {
        if (replay != null && replay.query() != null && hasSent) {
            replay.requireSameSession(flush());
            jdbc.execute("commit");
        } else {
            execute(new Sql("commit"));
        }
    }

    private static void rollBack(Session jdbc, List<TemporarySetting> temporary, Throwable cause) {
        try {
            jdbc.execute("rollback");
            temporary.forEach(setting -> jdbc.execute(setting.reset()));
        } catch (DataAccessException failure) {
            // The next user of the connection must not inherit the settings
            Timeouts.abort(temporary.isEmpty() ? null : jdbc.connection());
            cause.addSuppressed(failure);
        }
    }

    /** Runs statements that do not need to share a transaction. */
    public static <T> T runWithoutTransaction(Session jdbc, Dialect.Commit commit, Function<Statements, T> body) {
        Statements statements = new Statements(jdbc);
        statements.settings = statements.isPipelined ? statements.dialect.settingStatements(commit) : List.of();
        T result = body.apply(statements);
        statements.send();
        return result;
    }

    /** Asks the session about its connection, without sending the pending statements. */
    public <T extends @Nullable Object> T ask(Function<Session, T> question) {
        return question.apply(jdbc);
    }

    /** Runs the action once the statements so far have succeeded. */
    public void whenSent(Runnable action) {
        if (pending.isEmpty()) {
            action.run();
        } else {
            afterSend.add(action);
        }
    }

    /** Sends the pending statements, and returns the session for a query whose result is needed at once. */
    public Session flush() {
        send();
        return jdbc;
    }

    public void execute(Sql sql) {
        add(new PendingStatement(sql, rows -> true, count -> {}));
    }

    /**
     * Adds a statement and returns a counter that receives the number of rows that the statement inserts or deletes.
     */
    public AtomicInteger count(Sql sql) {
        AtomicInteger count = new AtomicInteger();
        add(new PendingStatement(sql, rows -> true, count::set));
        return count;
    }

    /** Like {@link #count} for an insert. If a key exists already, the count is less than the number of its rows. */
    public AtomicInteger insertIfAbsent(Sql insert) {
        return dialect.canPipeline(jdbc)
                ? count(new Sql("").add(insert).add(dialect.ignoreDuplicateClause()))
                : new AtomicInteger(dialect.insertIfAbsent(flush(), insert));
    }

    public <T> List<T> query(Sql sql, RowMapper<T> mapper) {
        List<T> result = new ArrayList<>();
        add(new PendingStatement(
                sql, rows -> result.addAll(new RowMapperResultSetExtractor<>(mapper).extractData(rows)), count -> {}));
        return result;
    }

    /** Like {@link #query}, but sends the pending statements immediately. */
    public <T> List<T> queryNow(Sql sql, RowMapper<T> mapper) {
        List<T> result = query(sql, mapper);
        send();
        return result;
    }

    /** Returns whether the query finds a row. Sends the pending statements. */
    public boolean hasRow(Sql query) {
        return !queryNow(query, (row, index) -> index).isEmpty();
    }

    private void add(PendingStatement statement) {
        if (pending.isEmpty() && !settings.isEmpty()) {
            pending.add(withoutResult("begin"));
            settings.forEach(sql -> pending.add(withoutResult(sql)));
        }
        pending.add(statement);
        if (!isPipelined) {
            send();
        }
    }

    private static PendingStatement withoutResult(String sql) {
        return new PendingStatement(new Sql(sql), rows -> true, count -> {});
    }

    public void send() {
        if (pending.isEmpty()) {
            return;
        }
        if (settings.isEmpty()) {
            sendPending();
            return;
        }
        pending.add(withoutResult("commit"));
        try {
            sendPending();
        } catch (RuntimeException | Error failure) {
            rollBack(jdbc, List.of(), failure);
            throw failure;
        }
    }

    private void sendPending() {
        List<PendingStatement> batch = List.copyOf(pending);
        pending.clear();
        hasSent = true;
        Sql joined = new Sql("").addEach(batch, "; ", PendingStatement::sql);
        jdbc.execute(joined.text(), (PreparedStatement statement) -> {
            new ArgumentPreparedStatementSetter(joined.values()).setValues(statement);
            if (!isPipelined && dialect.prefersExecuteUpdate(joined)) {
                batch.get(0).count().accept(statement.executeUpdate());
                return batch;
            }
            boolean hasRows = statement.execute();
            for (int i = 0; i < batch.size(); i++) {
                hasRows = i == 0 ? hasRows : statement.getMoreResults();
                readResult(statement, hasRows, batch.get(i));
                if (hasRows && dialect.endsWithUpdateCount(batch.get(i).sql())) {
                    statement.getMoreResults();
                }
            }
            return batch;
        });
        afterSend.forEach(Runnable::run);
        afterSend.clear();
    }

    private static void readResult(Statement statement, boolean hasRows, PendingStatement target) throws SQLException {
        if (hasRows) {
            try (ResultSet rows = statement.getResultSet()) {
                target.rows().extractData(rows);
            }
        } else {
            target.count().accept(statement.getUpdateCount());
        }
    }
}
