package io.coordination.spring.internal.jpa;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.Resource;
import io.coordination.spring.internal.jpa.Model.Rate;
import io.coordination.spring.internal.jpa.Model.Wallet;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.hibernate.engine.spi.SessionImplementor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Verifies how many statements and connections are needed to re-read entities, and how many entities are re-read at
 * most.
 */
@ExtendWith({Bank.CloseApplications.class, OutputCaptureExtension.class})
@Tag("system")
class RefreshCostTests {

    private final Bank bank = Bank.forDatabase(Database.POSTGRESQL);

    /** Inserts rates, and returns their ids in order. */
    private List<Long> insertRates(int count) {
        List<Long> ids = Stream.generate(Bank::newId).limit(count).toList();
        bank.runOnOtherInstance(
                other -> other.createNativeQuery("insert into Rate (id, percent) select generate_series(?1, ?2), 0")
                        .setParameter(1, ids.get(0))
                        .setParameter(2, ids.get(count - 1))
                        .executeUpdate());
        return ids;
    }

    private List<Rate> loadRates(List<Long> ids) {
        return bank.entityManager
                .createQuery("from Rate where id between ?1 and ?2 order by id", Rate.class)
                .setParameter(1, ids.get(0))
                .setParameter(2, ids.get(ids.size() - 1))
                .getResultList();
    }

    private void incrementAllRates() {
        bank.runOnOtherInstance(other ->
                other.createQuery("update Rate set percent = percent + 1").executeUpdate());
    }

    @Test
    void emptyContextUsesNoConnection() throws Exception {
        bank.runInRequest(() -> {
            bank.acquireAndReleaseLock();
            assertThat(isConnected(bank.entityManager)).isFalse();
        });
    }

    private static boolean isConnected(EntityManager entityManager) {
        return entityManager
                .unwrap(SessionImplementor.class)
                .getJdbcCoordinator()
                .getLogicalConnection()
                .isPhysicallyConnected();
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void eachTypeAndCollectionAttributeCostsOneStatement(Database database) throws Exception {
        Bank bank = Bank.forDatabase(database);
        List<Long> ids = Stream.generate(() -> bank.wallet(wallet -> Bank.addPayment(wallet, 1)))
                .limit(20)
                .toList();
        bank.runInRequest(() -> {
            ids.forEach(id -> Hibernate.initialize(bank.findWallet(id).payments));
            bank.statements.clear();
            bank.acquireAndReleaseLock();
            assertThat(bank.statements)
                    .as("wallets, their collections, payments")
                    .hasSize(3);
        });
    }

    @Test
    void sessionStillReleasesConnectionBetweenTransactions() {
        long id = bank.wallet();
        try (EntityManagerFactory factory = bank.createRecordingFactory(
                        bank.pool,
                        Map.of(
                                "hibernate.connection.handling_mode",
                                "DELAYED_ACQUISITION_AND_RELEASE_AFTER_TRANSACTION"));
                EntityManager entityManager = factory.createEntityManager()) {
            Wallet wallet = entityManager.find(Wallet.class, id);
            bank.withCommittedWallet(id, other -> other.balance = 10);
            TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(entityManager));
            try {
                bank.acquireAndReleaseLock();
            } finally {
                TransactionSynchronizationManager.unbindResource(factory);
            }
            assertThat(wallet.balance).isEqualTo(10);
            assertThat(isConnected(entityManager)).isFalse();
        }
    }

    @Test
    void onlyLockedAndNewestEntitiesAreRefreshedBeyondLimit(CapturedOutput log) throws Exception {
        List<Long> ids = insertRates(1_002);
        bank.runInRequest(() -> {
            List<Rate> rates = loadRates(ids);
            incrementAllRates();
            bank.locks.run(Resource.of("rate", ids.get(0).toString()), lease -> {});
            assertThat(rates).filteredOn(rate -> rate.percent == 0).containsExactly(rates.get(1), rates.get(2));
        });
        assertThat(log).containsOnlyOnce("at most 1000 of its entities");
    }

    @Test
    void longLoopOfLocksRereadsFewerEntities(CapturedOutput log) throws Exception {
        List<Long> ids = insertRates(1_000);
        bank.runInRequest(() -> {
            List<Rate> rates = loadRates(ids);
            IntStream.range(0, 20).forEach(round -> bank.acquireAndReleaseLock());
            assertThat(log).doesNotContain("too large");
            incrementAllRates();
            bank.locks.run(Resource.of("rate", ids.get(0).toString()), lease -> {});
            assertThat(rates).filteredOn(rate -> rate.percent == 1).hasSize(50).contains(rates.get(0));
        });
        assertThat(log).containsOnlyOnce("at most 50 of its entities");
    }
}
