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

/** Runs statements on one connection. Valid only during the call of {@link Database} that has provided it. */
public final class Session extends JdbcTemplate {

    private final Connection connection;
    private @Nullable Dialect dialect;
    private BiConsumer<Connection, SQLException> failureListener = (failed, failure) -> {};

    /** @param dataSource provides this connection on the calling thread */
    Session(DataSource dataSource, Connection connection) {
        super(dataSource, true);
        this.connection = connection;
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
    protected DataAccessException translateException(String task, @Nullable String sql, SQLException failure) {
        failureListener.accept(connection, failure);
        return super.translateException(task, sql, failure);
    }

    /** Runs statements with a temporary network timeout, unless the connection has one. */
    <T> T withTimeout(Function<Session, T> statements) {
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

    /** May cost a round trip. */
    public Destination destination() {
        return ask(Destination::of);
    }

    /** Unlike {@link #url}, it depends on the parameters, which may select a schema. */
    public int urlHash() {
        return ask(open -> Objects.hashCode(open.getMetaData().getURL()));
    }

    public String catalogName() {
        return ask(open -> String.valueOf(open.getCatalog()));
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
}
