package io.coordination.jdbc;

import java.util.UUID;
import javax.sql.DataSource;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The transactional contexts from which an application may call the starter. */
enum TransactionScenario {
    NO_TRANSACTION {
        @Override
        void execute(Runnable work, DataSource dataSource, DataSource otherDataSource) {
            work.run();
        }
    },
    IN_TRANSACTION {
        @Override
        void execute(Runnable work, DataSource dataSource, DataSource otherDataSource) {
            transaction(dataSource).executeWithoutResult(status -> work.run());
        }
    },
    IN_ROLLED_BACK_TRANSACTION {
        @Override
        void execute(Runnable work, DataSource dataSource, DataSource otherDataSource) {
            transaction(dataSource).executeWithoutResult(status -> {
                work.run();
                status.setRollbackOnly();
            });
        }
    },
    IN_ROLLED_BACK_SAVEPOINT {
        @Override
        void execute(Runnable work, DataSource dataSource, DataSource otherDataSource) {
            transaction(dataSource).executeWithoutResult(status -> {
                Object savepoint = status.createSavepoint();
                work.run();
                status.rollbackToSavepoint(savepoint);
            });
        }
    },
    IN_REQUIRES_NEW {
        @Override
        void execute(Runnable work, DataSource dataSource, DataSource otherDataSource) {
            TransactionTemplate inner = transaction(dataSource);
            inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            transaction(dataSource).executeWithoutResult(status -> {
                inner.executeWithoutResult(unused -> work.run());
                status.setRollbackOnly();
            });
        }
    },
    IN_OTHER_DATA_SOURCE {
        @Override
        void execute(Runnable work, DataSource dataSource, DataSource otherDataSource) {
            transaction(otherDataSource).executeWithoutResult(status -> work.run());
        }
    },
    IN_READ_ONLY_TRANSACTION {
        @Override
        void execute(Runnable work, DataSource dataSource, DataSource otherDataSource) {
            TransactionTemplate readOnly = transaction(dataSource);
            readOnly.setReadOnly(true);
            readOnly.executeWithoutResult(status -> work.run());
        }
    },
    AFTER_FAILED_STATEMENT {
        @Override
        void execute(Runnable work, DataSource dataSource, DataSource otherDataSource) {
            transaction(dataSource).executeWithoutResult(status -> {
                causeDuplicateKeyError(dataSource);
                work.run();
            });
        }
    },
    AFTER_COMMIT {
        @Override
        void execute(Runnable work, DataSource dataSource, DataSource otherDataSource) {
            runWithSynchronization(dataSource, new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    work.run();
                }
            });
        }
    },
    AFTER_COMPLETION {
        @Override
        void execute(Runnable work, DataSource dataSource, DataSource otherDataSource) {
            runWithSynchronization(dataSource, new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    work.run();
                }
            });
        }
    },
    JOINED_AFTER_COMPLETION {
        @Override
        void execute(Runnable work, DataSource dataSource, DataSource otherDataSource) {
            runWithSynchronization(dataSource, new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    transaction(dataSource).executeWithoutResult(joined -> work.run());
                }
            });
        }
    };

    /**
     * Runs the work in this context.
     *
     * @param dataSource the data source in which the starter stores its data
     * @param otherDataSource an unrelated data source
     */
    abstract void execute(Runnable work, DataSource dataSource, DataSource otherDataSource);

    static TransactionTemplate transaction(DataSource dataSource) {
        JdbcTransactionManager manager = new JdbcTransactionManager(dataSource);
        manager.addListener(new EndedTransactions());
        return new TransactionTemplate(manager);
    }

    private static void runWithSynchronization(DataSource dataSource, TransactionSynchronization synchronization) {
        transaction(dataSource)
                .executeWithoutResult(
                        status -> TransactionSynchronizationManager.registerSynchronization(synchronization));
    }

    /** Leaves a PostgreSQL transaction in the aborted state. */
    private static void causeDuplicateKeyError(DataSource dataSource) {
        JdbcTemplate jdbc = new JdbcTemplate(dataSource);
        String insert = "insert into coordination_fence (id, lock_name, lock_key, token) values (?, '', '', 0)";
        String id = UUID.randomUUID().toString();
        jdbc.update(insert, id);
        try {
            jdbc.update(insert, id);
        } catch (DuplicateKeyException ignored) {
            // Ignored, as in an application that only wants to ensure that the row exists
        }
    }
}
