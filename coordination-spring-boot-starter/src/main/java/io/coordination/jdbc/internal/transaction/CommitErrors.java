package io.coordination.jdbc.internal.transaction;

import static io.coordination.jdbc.internal.transaction.OptionalLibraries.HAS_JDBC;
import static io.coordination.jdbc.internal.transaction.OptionalLibraries.HAS_JPA;

import io.coordination.jdbc.internal.dialect.SqlErrors;
import jakarta.persistence.EntityManager;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jdbc.support.SQLExceptionTranslator;
import org.springframework.orm.jpa.JpaDialect;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.TransactionDefinition;

/**
 * Gets the error of a commit from the exception translation of a manager. Spring passes a translated error to no listener
 * and no synchronization. The translation itself stays as it is.
 */
final class CommitErrors {

    private CommitErrors() {}

    /** Idempotent. */
    static void observe(Object manager) {
        if (HAS_JDBC && manager instanceof JdbcTransactionManager jdbc) {
            ObservedTranslator.install(jdbc);
        } else if (HAS_JPA && manager instanceof JpaTransactionManager jpa) {
            ObservedDialect.install(jpa);
        }
    }

    private static void report(Exception failure) {
        ThreadTransaction transaction = ThreadTransaction.innermost();
        if (transaction == null) {
            return;
        }
        if (SqlErrors.sqlCause(failure) == null && !transaction.flushesInCommit()) {
            // Other providers than Hibernate flush after the commit counts as sent
            transaction.commit.markRefused();
        } else {
            transaction.commit.onFailure(failure);
        }
    }

    private record ObservedTranslator(SQLExceptionTranslator original) implements SQLExceptionTranslator {

        static void install(JdbcTransactionManager manager) {
            if (!(manager.getExceptionTranslator() instanceof ObservedTranslator)) {
                manager.setExceptionTranslator(new ObservedTranslator(manager.getExceptionTranslator()));
            }
        }

        @Override
        public @Nullable DataAccessException translate(String task, @Nullable String sql, SQLException failure) {
            report(failure);
            return original.translate(task, sql, failure);
        }
    }

    private record ObservedDialect(JpaDialect original) implements JpaDialect {

        static void install(JpaTransactionManager manager) {
            if (!(manager.getJpaDialect() instanceof ObservedDialect)) {
                manager.setJpaDialect(new ObservedDialect(manager.getJpaDialect()));
            }
        }

        @Override
        public @Nullable DataAccessException translateExceptionIfPossible(RuntimeException failure) {
            report(failure);
            return original.translateExceptionIfPossible(failure);
        }

        @Override
        public @Nullable Object beginTransaction(EntityManager entityManager, TransactionDefinition definition)
                throws SQLException {
            return original.beginTransaction(entityManager, definition);
        }

        @Override
        public @Nullable Object prepareTransaction(
                EntityManager entityManager, boolean readOnly, @Nullable String name) {
            return original.prepareTransaction(entityManager, readOnly, name);
        }

        @Override
        public void cleanupTransaction(@Nullable Object transactionData) {
            original.cleanupTransaction(transactionData);
        }

        @Override
        public @Nullable ConnectionHandle getJdbcConnection(EntityManager entityManager, boolean readOnly)
                throws SQLException {
            return original.getJdbcConnection(entityManager, readOnly);
        }

        @Override
        public void releaseJdbcConnection(ConnectionHandle connection, EntityManager entityManager)
                throws SQLException {
            original.releaseJdbcConnection(connection, entityManager);
        }
    }
}
