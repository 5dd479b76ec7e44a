package io.coordination.benchmarks.stores;

import io.coordination.annotation.WithLock;
import java.util.Objects;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/**
 * A bean that runs the same transaction without a lock, with a lock and with an unfenced lock. Spring proxies it, so it
 * must not be final.
 */
class Accounts {

    private final JdbcTemplate jdbc;

    Accounts(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @Transactional
    public void create(int count) {
        jdbc.execute("create table if not exists account (id int primary key, balance bigint not null)");
        jdbc.update("delete from account");
        for (int id = 0; id < count; id++) {
            jdbc.update("insert into account values (?, 0)", id);
        }
    }

    @Transactional
    public void deposit(int id) {
        readAndUpdate(id);
    }

    @Transactional
    @WithLock(name = "account", key = "#id")
    public void depositWithLock(int id) {
        readAndUpdate(id);
    }

    @Transactional
    @WithLock(name = "unfenced-account", key = "#id", fenced = false)
    public void depositWithUnfencedLock(int id) {
        readAndUpdate(id);
    }

    private void readAndUpdate(int id) {
        long balance =
                Objects.requireNonNull(jdbc.queryForObject("select balance from account where id = ?", Long.class, id));
        jdbc.update("update account set balance = ? where id = ?", balance + 1, id);
    }
}
