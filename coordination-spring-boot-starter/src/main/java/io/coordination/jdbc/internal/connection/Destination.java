package io.coordination.jdbc.internal.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The database and the schema to which a connection leads. */
public record Destination(
        String url, @Nullable String catalog, @Nullable String schema) {

    static Destination of(Connection connection) throws SQLException {
        return new Destination(urlOf(connection), connection.getCatalog(), connection.getSchema());
    }

    /** Strips the parameters, which may include a password or the starter's timeouts. */
    static String urlOf(Connection connection) throws SQLException {
        String url = String.valueOf(connection.getMetaData().getURL());
        return url.contains("?") ? url.substring(0, url.indexOf('?')) : url;
    }

    /** Leaves out the schema, which may cost a round trip. */
    boolean isDatabaseOf(Connection connection) throws SQLException {
        return url.equals(urlOf(connection)) && Objects.equals(catalog, connection.getCatalog());
    }
}
