package io.coordination.benchmarks.transactions;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.SharedEntityManagerCreator;

/** Reads and updates the account as an entity. */
@EntityScan(basePackageClasses = JpaAccounts.class)
class JpaAccounts extends Accounts {

    @Entity(name = "account")
    static class AccountRow {
        @Id
        long id;

        long balance;
    }

    private final EntityManager entities;

    JpaAccounts(JdbcTemplate jdbc, EntityManagerFactory factory) {
        super(jdbc);
        entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
    }

    @Override
    void addOne(long id, LockModeType lock) {
        entities.find(AccountRow.class, id, lock).balance++;
    }
}
