package io.coordination.spring.internal.jpa;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.jdbc.StoreSource;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.Resource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests how each database reports that a transaction has taken its snapshot. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class TransactionSnapshotCheckerTests {

    private static final String STALE_DATA_WARNING = "may read stale data";
    private static final String SNAPSHOT_WARNING = "may already have taken its snapshot";

    @ParameterizedTest
    @StoreSource({"POSTGRESQL", "MARIADB", "MYSQL"})
    void plainJdbcWarnsOnlyAfterTransactionHasRead(Database database, CapturedOutput log) {
        try (HikariDataSource pool = database.pool(1);
                DistributedLockManager locks = createLockManager()) {
            pool.setTransactionIsolation("TRANSACTION_REPEATABLE_READ");
            new JdbcTemplate(pool).execute("create table if not exists report (id int primary key)");
            TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(pool));
            for (int i = 0; i < 2; i++) {
                transaction.executeWithoutResult(status -> acquireLock(locks));
            }
            assertThat(log).doesNotContain(STALE_DATA_WARNING);
            transaction.executeWithoutResult(status -> {
                new JdbcTemplate(pool).queryForList("select id from report");
                acquireLock(locks);
            });
            assertThat(log)
                    .containsOnlyOnce(SNAPSHOT_WARNING)
                    .contains("TransactionSnapshotCheckerTests.acquireLock may read");
        }
    }

    private static DistributedLockManager createLockManager() {
        return new LockManagerBuilder()
                .workListener(new TransactionSnapshotChecker(new StaleReadWarnings()))
                .build();
    }

    private static void acquireLock(DistributedLockManager locks) {
        try {
            locks.run(Resource.named("report"), lease -> {});
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
