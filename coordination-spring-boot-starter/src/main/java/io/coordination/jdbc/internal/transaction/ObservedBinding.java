package io.coordination.jdbc.internal.transaction;

import io.coordination.jdbc.internal.dialect.RollbackObserver;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Lets Spring hand out a proxy in place of the connection of a JDBC transaction. */
record ObservedBinding(
        JdbcTransactionObjectSupport transaction,
        DataSource dataSource,
        ConnectionHolder original,
        ConnectionHolder observed) {

    /** Returns null if other code has the connection already, as JPA does, or may cast it to a type of its driver. */
    static @Nullable ObservedBinding tryBind(
            JdbcTransactionObjectSupport transaction, DataSource dataSource, RollbackObserver.Listener listener) {
        ConnectionHolder original = transaction.getConnectionHolder();
        if (transaction.getClass().getNestHost() != DataSourceTransactionManager.class
                || original.isOpen()
                || original.isRollbackOnly()
                || !original.getConnection().getClass().getName().startsWith("com.zaxxer.hikari.")) {
            return null;
        }
        ConnectionHolder observed =
                new ConnectionHolder(RollbackObserver.observe(original.getConnection(), listener), true);
        observed.setSynchronizedWithTransaction(true);
        Optional.ofNullable(original.getDeadline())
                .ifPresent(deadline ->
                        observed.setTimeoutInMillis(deadline.toInstant().toEpochMilli() - System.currentTimeMillis()));
        ObservedBinding binding = new ObservedBinding(transaction, dataSource, original, observed);
        binding.replace(original, observed);
        return binding;
    }

    /** Lets the manager clean up the holder that it has created. */
    void restore() {
        replace(observed, original);
    }

    private void replace(ConnectionHolder bound, ConnectionHolder next) {
        if (TransactionSynchronizationManager.getResource(dataSource) == bound) {
            TransactionSynchronizationManager.unbindResource(dataSource);
            TransactionSynchronizationManager.bindResource(dataSource, next);
            transaction.setConnectionHolder(next);
        }
    }
}
