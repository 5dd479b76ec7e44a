package io.coordination.benchmarks.transactions;

import io.coordination.annotation.WithLock;
import jakarta.persistence.LockModeType;
import java.util.Objects;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The same transaction under each kind of lock. Spring proxies this bean, so it must not be final. */
class Accounts {

    /** Many more than calls in progress, so that different keys never meet in one row. */
    static final int ROWS = 50_000;

    private final JdbcTemplate jdbc;

    Accounts(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @Transactional
    public void deposit(long key) {
        addOne(key % ROWS, LockModeType.NONE);
    }

    @WithLock(name = "account", key = "#key")
    @Transactional
    public void depositWithLock(long key) {
        deposit(key);
    }

    @WithLock(name = "unfenced-account", key = "#key", fenced = false)
    @Transactional
    public void depositWithUnfencedLock(long key) {
        deposit(key);
    }

    @Transactional
    public void depositWithRowLock(long key) {
        addOne(key % ROWS, LockModeType.PESSIMISTIC_WRITE);
    }

    @Transactional
    public void depositWithAdvisoryLock(long key) {
        jdbc.queryForList("select pg_advisory_xact_lock(?)", key);
        deposit(key);
    }

    @Transactional
    public void depositWithNamedLock(long key) {
        jdbc.queryForList("select get_lock(?, 600)", "account-" + key);

        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                jdbc.queryForList("select release_lock(?)", "account-" + key);
            }
        });
        deposit(key);
    }

    void addOne(long id, LockModeType lock) {
        long balance = Objects.requireNonNull(jdbc.queryForObject(
                "select balance from account where id = ?" + (lock == LockModeType.NONE ? "" : " for update"),
                Long.class,
                id));
        jdbc.update("update account set balance = ? where id = ?", balance + 1, id);
    }
}
