package io.coordination.jdbc.internal.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A connection of the application's pool that serves several transactions of one manager, one after another. */
public interface KeptConnection {

    /** Makes the next transaction of the calling thread use this connection. */
    void bind();

    /** Returns whether the connection is fit for another transaction. */
    boolean unbind();

    void close();

    /** For a {@link DataSourceTransactionManager}. */
    record Jdbc(DataSource dataSource, Connection connection) implements KeptConnection {

        /** Blocks for a connection. Returns null if the calling thread already has one. */
        public static @Nullable KeptConnection open(DataSourceTransactionManager manager) {
            DataSource dataSource = Objects.requireNonNull(manager.getDataSource());
            try {
                return TransactionSynchronizationManager.hasResource(dataSource)
                        ? null
                        : new Jdbc(dataSource, dataSource.getConnection());
            } catch (SQLException failure) {
                throw new CannotCreateTransactionException("Could not open a connection for a listener", failure);
            }
        }

        @Override
        public void bind() {
            TransactionSynchronizationManager.bindResource(dataSource, new ConnectionHolder(connection));
        }

        @Override
        public boolean unbind() {
            return TransactionSynchronizationManager.unbindResourceIfPossible(dataSource) != null;
        }

        @Override
        public void close() {
            JdbcUtils.closeConnection(connection);
        }
    }
}
