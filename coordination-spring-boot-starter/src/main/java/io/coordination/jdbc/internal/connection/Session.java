package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.dialect.Catalog;
import io.coordination.jdbc.internal.dialect.DatabaseProduct;
import io.coordination.jdbc.internal.dialect.Dialect;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Runs statements on one connection. Valid only during the call that has provided it. */
public final class Session extends JdbcTemplate {

    private final Connection connection;
    private @Nullable Dialect dialect;
    private BiConsumer<Connection, SQLException> failureListener = (failed, failure) -> {};

    /** @param dataSource provides this connection on the calling thread */
    private Session(DataSource dataSource, Connection connection) {
        super(dataSource, true);
        this.connection = connection;
    }

    /** Runs statements on a connection. The timeout of the caller's transaction does not apply, as to a commit. */
    public static <T> T on(Connection connection, Function<Session, T> statements) {
        // Without the binding, Spring would tie the session to the calling thread's transaction
        DataSource key = new ThreadBoundDataSource();
        TransactionSynchronizationManager.bindResource(key, new ConnectionHolder(connection));
        try {
            return statements.apply(new Session(key, connection));
        } finally {
            TransactionSynchronizationManager.unbindResource(key);
        }
    }

    /** Like {@link #on}, with a temporary network timeout unless the connection has one. */
    public static <T> T onCallers(Connection connection, Function<Session, T> statements) {
        return on(connection, session -> session.withTimeout(statements));
    }

    /** Like {@link #onCallers}, in the calling thread's transaction on the data source, and under its timeout. */
    public static <T> T inTransaction(DataSource dataSource, Function<Session, T> statements) {
        Connection connection = DataSourceUtils.getConnection(dataSource);
        try {
            return new Session(dataSource, connection).withTimeout(statements);
        } finally {
            DataSourceUtils.releaseConnection(connection, dataSource);
        }
    }

    public Dialect dialect() {
        if (dialect == null) {
            dialect = ask(Dialect::of);
        }
        return dialect;
    }

    /** The starter's callbacks never close their connection, so the proxy is needed only to apply a timeout. */
    @Override
    protected Connection createConnectionProxy(Connection target) {
        return getQueryTimeout() < 0 ? target : super.createConnectionProxy(target);
    }

    /** Passes each failure of a statement to the listener, even one that a caller catches. */
    public Session reportFailuresTo(BiConsumer<Connection, SQLException> listener) {
        failureListener = listener;
        return this;
    }

    @Override
    public DataAccessException translateException(String task, @Nullable String sql, SQLException failure) {
        failureListener.accept(connection, failure);
        return super.translateException(task, sql, failure);
    }

    private <T> T withTimeout(Function<Session, T> statements) {
        return ask(open -> Timeouts.runWithTimeout(open, () -> statements.apply(this)));
    }

    /** Returns the connection, which the caller must not close. */
    public Connection connection() {
        return connection;
    }

    /** Returns the URL without its parameters. */
    public String url() {
        return ask(Destination::urlOf);
    }

    /** Returns the user and the URL. May cost a round trip. */
    public String login() {
        return ask(open -> open.getMetaData().getUserName() + " at " + Destination.urlOf(open));
    }

    /** Returns a text that differs between servers. May cost a round trip. */
    public String server() {
        String query = dialect().serverIdentityQuery();
        return query == null ? url() : String.valueOf(queryForObject(query, String.class));
    }

    /** May cost a round trip. */
    public Destination destination() {
        return ask(Destination::of);
    }

    /** Unlike {@link #url}, it depends on the parameters, which may select a schema. */
    int urlHash() {
        return ask(open -> Objects.hashCode(open.getMetaData().getURL()));
    }

    /** Empty if the database is not supported. */
    public Optional<DatabaseProduct> product() {
        return ask(DatabaseProduct::of);
    }

    /** Returns the queries for tables and columns, or empty if the database is not supported. */
    public Optional<Catalog> catalog() {
        return product().map(Catalog::of);
    }

    public <T> T ask(ConnectionWork<T> question) {
        try {
            return question.execute(connection);
        } catch (SQLException failure) {
            throw translateException("Inspecting a connection", null, failure);
        }
    }

    /** Has only the connection that is bound to it. */
    private static final class ThreadBoundDataSource extends AbstractDataSource {

        @Override
        public Connection getConnection() throws SQLException {
            throw new SQLException("A session must not be used after its call has returned.");
        }

        @Override
        public Connection getConnection(String username, String password) throws SQLException {
            return getConnection();
        }
    }
}
