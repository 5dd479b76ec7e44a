package io.coordination.spring.internal.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.jdbc.StoreSource;
import io.coordination.spring.internal.jpa.Model.Audited;
import io.coordination.spring.internal.jpa.Model.Box;
import io.coordination.spring.internal.jpa.Model.Card;
import io.coordination.spring.internal.jpa.Model.Customer;
import io.coordination.spring.internal.jpa.Model.Note;
import io.coordination.spring.internal.jpa.Model.Payment;
import io.coordination.spring.internal.jpa.Model.Rate;
import io.coordination.spring.internal.jpa.Model.SeatId;
import io.coordination.spring.internal.jpa.Model.Wallet;
import jakarta.persistence.LockModeType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.transaction.TransactionDefinition;

/**
 * Tests for entities that a request has loaded and that another instance changes before the request acquires its lock.
 */
@ParameterizedClass
@StoreSource(
        value = {"POSTGRESQL", "MARIADB", "MYSQL"},
        embeddedOnly = "POSTGRESQL")
@ExtendWith(Bank.CloseApplications.class)
@Tag("integration")
class FreshEntitiesTests {

    private final Bank bank;

    FreshEntitiesTests(Database database) {
        bank = Bank.forDatabase(database);
    }

    @Test
    void entityPassedAsArgumentIsRefreshedAndSaved() throws Exception {
        long id = bank.wallet();
        bank.runInRequest(() -> {
            Wallet argument = bank.findWallet(id);
            bank.withCommittedWallet(id, wallet -> wallet.balance = 10);
            bank.service.runLocked(id, () -> argument.balance++);
            assertThat(bank.findWallet(id)).isSameAs(argument);
        });
        bank.withCommittedWallet(id, wallet -> assertThat(wallet.balance).isEqualTo(11));
    }

    @Test
    void outerTransactionWithoutOpenInViewSeesFreshData() {
        long id = bank.wallet();
        bank.inTransaction(() -> {
            bank.findWallet(id);
            bank.withCommittedWallet(id, wallet -> wallet.balance = 10);
            bank.service.runLocked(id, () -> bank.findWallet(id).balance++);
        });
        bank.withCommittedWallet(id, wallet -> assertThat(wallet.balance).isEqualTo(11));
    }

    @Test
    void embeddablesAndAssociationsAreRefreshed() throws Exception {
        long id = bank.wallet(wallet -> wallet.customer = Bank.newCustomer("Ann"));
        bank.runInRequest(() -> {
            Wallet wallet = bank.findWallet(id);
            bank.runOnOtherInstance(other -> {
                Wallet current = other.find(Wallet.class, id);
                current.address.city = "Rome";
                current.customer = other.merge(Bank.newCustomer("Bob"));
                addCard(current);
            });
            bank.service.runLocked(id, () -> {});
            assertThat(wallet.address.city).isEqualTo("Rome");
            assertThat(wallet.customer.name()).isEqualTo("Bob");
            assertThat(wallet.card.wallet).isSameAs(wallet);
        });
    }

    private static void addCard(Wallet wallet) {
        wallet.card = new Card();
        wallet.card.id = Bank.newId();
        wallet.card.wallet = wallet;
    }

    @Test
    void versionAndLargeObjectAreRefreshed() throws Exception {
        Customer saved = Bank.newCustomer("Ann");
        saved.biography = "Born";
        bank.runOnOtherInstance(other -> other.persist(saved));
        bank.runInRequest(() -> {
            bank.inTransaction(() -> bank.entityManager.find(Customer.class, saved.id));
            bank.runOnOtherInstance(other -> other.find(Customer.class, saved.id).biography += ", grew");
            bank.service.runLocked(
                    saved.id, () -> bank.entityManager.find(Customer.class, saved.id).biography += ", paid");
        });
        bank.runOnOtherInstance(other ->
                assertThat(other.find(Customer.class, saved.id).biography).isEqualTo("Born, grew, paid"));
    }

    @Test
    void subclassWithCompositeIdIsRefreshed() throws Exception {
        Box saved = new Box();
        saved.hall = Bank.newId();
        SeatId id = new SeatId(saved.hall, 0);
        bank.runOnOtherInstance(other -> other.persist(saved));
        bank.runInRequest(() -> {
            Box box = bank.entityManager.find(Box.class, id);
            bank.runOnOtherInstance(other -> other.find(Box.class, id).chairs = 4);
            bank.acquireAndReleaseLock();
            assertThat(box.chairs).isEqualTo(4);
        });
    }

    @Test
    void readOnlyEntityIsRefreshedAndStaysReadOnly() throws Exception {
        long id = bank.wallet(wallet -> wallet.tags.add("old"));
        bank.runInRequest(() -> {
            Wallet wallet = bank.findWallet(id);
            Hibernate.initialize(wallet.tags);
            bank.entityManager.unwrap(Session.class).setReadOnly(wallet, true);
            bank.withCommittedWallet(id, other -> {
                other.balance = 10;
                other.tags.add("new");
            });
            bank.service.runLocked(id, () -> assertThat(wallet.balance++).isEqualTo(10));
            assertThat(wallet.tags).containsOnly("old", "new");
        });
        bank.withCommittedWallet(id, wallet -> assertThat(wallet.balance).isEqualTo(10));
    }

    @Test
    void proxiesAndCollectionsStayLazy() throws Exception {
        long id = bank.wallet(wallet -> {
            wallet.customer = Bank.newCustomer("Ann");
            Bank.addPayment(wallet, 5);
        });
        bank.runInRequest(() -> {
            Wallet wallet = bank.findWallet(id);
            List<Payment> payments = wallet.payments;
            bank.withCommittedWallet(id, other -> other.balance = 10);
            bank.service.runLocked(id, () -> wallet.balance++);
            assertThat(Hibernate.isInitialized(wallet.customer)).isFalse();
            assertThat(Hibernate.isInitialized(payments)).isFalse();
            assertThat(wallet.customer.name()).isEqualTo("Ann");
            assertThat(payments).hasSize(1).isSameAs(wallet.payments);
        });
    }

    @Test
    void loadedProxyIsRefreshedAndKeepsItsIdentity() throws Exception {
        Customer saved = Bank.newCustomer("Ann");
        bank.runOnOtherInstance(other -> other.persist(saved));
        bank.runInRequest(() -> {
            Customer proxy = bank.entityManager.getReference(Customer.class, saved.id);
            proxy.name();
            bank.runOnOtherInstance(other -> other.find(Customer.class, saved.id).name = "Bob");
            bank.acquireAndReleaseLock();
            assertThat(proxy.name()).isEqualTo("Bob");
            assertThat(bank.entityManager.find(Customer.class, saved.id)).isSameAs(proxy);
        });
    }

    @Test
    void deletedEntityIsNotFoundAndCanBeRecreated() throws Exception {
        long id = bank.wallet(wallet -> Bank.addPayment(wallet, 5));
        bank.runInRequest(() -> {
            Wallet deleted = bank.findWallet(id);
            Hibernate.initialize(deleted.payments);
            bank.runOnOtherInstance(other -> other.remove(other.find(Wallet.class, id)));
            bank.service.runLocked(id, () -> assertThat(bank.findWallet(id)).isNull());
            assertThat(deleted.tags).isEmpty();
            bank.service.runLocked(id, () -> {
                Wallet recreated = new Wallet();
                recreated.id = id;
                recreated.balance = 3;
                bank.entityManager.persist(recreated);
            });
        });
        bank.withCommittedWallet(id, wallet -> {
            assertThat(wallet.balance).isEqualTo(3);
            assertThat(wallet.payments).isEmpty();
        });
    }

    @Test
    void changingDeletedEntityFails() throws Exception {
        long id = bank.wallet();
        bank.runInRequest(() -> {
            Wallet argument = bank.findWallet(id);
            bank.runOnOtherInstance(other -> other.remove(other.find(Wallet.class, id)));
            assertThatThrownBy(() -> bank.service.runLocked(id, () -> argument.balance++))
                    .isInstanceOf(OptimisticLockingFailureException.class);
        });
    }

    @Test
    void pendingChangesAreKeptAndNotFlushed() {
        long parent = bank.wallet(wallet -> Bank.addPayment(wallet, 5));
        long changed = bank.wallet();
        long removed = bank.wallet();
        long withNewCard = bank.wallet();
        Customer persisted = Bank.newCustomer("Ann");
        bank.inTransaction(() -> {
            bank.findWallet(parent).payments.get(0).amount = 6;
            bank.findWallet(changed).address.city = "Rome";
            addCard(bank.findWallet(withNewCard));
            bank.entityManager.remove(bank.findWallet(removed));
            bank.entityManager.persist(persisted);
            List.of(parent, changed, withNewCard)
                    .forEach(id -> bank.withCommittedWallet(id, wallet -> wallet.balance = 10));
            bank.statements.clear();
            bank.acquireAndReleaseLock();
            assertThat(bank.statements).allMatch(sql -> sql.startsWith("select"));
            assertThat(bank.findWallet(parent).balance).isEqualTo(10);
            assertThat(bank.findWallet(withNewCard).balance).isEqualTo(10);
            bank.findWallet(changed).balance++;
        });
        bank.runOnOtherInstance(other -> {
            assertThat(other.find(Wallet.class, parent).payments)
                    .extracting(Payment::amount)
                    .containsExactly(6);
            assertThat(other.find(Wallet.class, changed).address.city).isEqualTo("Rome");
            assertThat(other.find(Wallet.class, changed).balance).isEqualTo(11);
            assertThat(other.find(Wallet.class, withNewCard).card).isNotNull();
            assertThat(other.find(Wallet.class, removed)).isNull();
            assertThat(other.find(Customer.class, persisted.id)).isNotNull();
        });
    }

    @Test
    void entityIsRefreshedAfterItsChangesWereSaved() throws Exception {
        long id = bank.wallet();
        bank.runInRequest(() -> {
            Wallet wallet = bank.findWallet(id);
            bank.inTransaction(() -> {
                wallet.tags = new HashSet<>(Set.of("replaced"));
                addCard(wallet);
            });
            bank.withCommittedWallet(id, other -> {
                other.balance = 10;
                other.tags.add("added");
            });
            bank.service.runLocked(id, () -> wallet.balance++);
            assertThat(wallet.tags).containsOnly("replaced", "added");
        });
        bank.withCommittedWallet(id, wallet -> assertThat(wallet.balance).isEqualTo(11));
    }

    @Test
    void changesThroughEarlierValueReferencesAreSaved() throws Exception {
        long id = bank.wallet(wallet -> {
            wallet.note = new Note();
            wallet.note.text = "old";
        });
        bank.runInRequest(() -> {
            Wallet wallet = bank.findWallet(id);
            Model.Address address = wallet.address;
            Note note = wallet.note;
            bank.withCommittedWallet(id, other -> other.balance = 10);
            bank.service.runLocked(id, () -> {
                wallet.balance++;
                address.city = "Rome";
                note.text = "new";
            });
        });
        bank.withCommittedWallet(
                id,
                wallet -> assertThat(List.of(wallet.balance, wallet.address.city, wallet.note.text))
                        .isEqualTo(List.of(11, "Rome", "new")));
    }

    @Test
    void optimisticLockConflictIsStillDetected() {
        Customer saved = Bank.newCustomer("Ann");
        bank.runOnOtherInstance(other -> other.persist(saved));
        assertThatThrownBy(() -> bank.inTransaction(() -> {
                    bank.entityManager.find(Customer.class, saved.id, LockModeType.OPTIMISTIC);
                    bank.runOnOtherInstance(other -> other.find(Customer.class, saved.id).name = "Bob");
                    bank.acquireAndReleaseLock();
                }))
                .isInstanceOf(OptimisticLockingFailureException.class);
    }

    @Test
    void lockedRowIsNotRevertedToSnapshot() {
        long first = bank.wallet();
        Customer saved = Bank.newCustomer("Ann");
        bank.runOnOtherInstance(other -> other.persist(saved));
        bank.inTransaction(TransactionDefinition.ISOLATION_DEFAULT, () -> {
            bank.findWallet(first);
            bank.runOnOtherInstance(other -> other.find(Customer.class, saved.id).name = "Bob");
            Customer customer = bank.entityManager.find(Customer.class, saved.id, LockModeType.PESSIMISTIC_WRITE);
            Hibernate.initialize(customer.roles);
            bank.acquireAndReleaseLock();
            assertThat(customer.name).isEqualTo("Bob");
        });
    }

    @Test
    void secondLevelCacheIsBypassed() throws Exception {
        Rate saved = new Rate();
        saved.id = Bank.newId();
        bank.runOnOtherInstance(other -> other.persist(saved));
        bank.entityManager.find(Rate.class, saved.id);
        bank.runOnOtherInstance(other -> other.find(Rate.class, saved.id).percent = 5);
        bank.runInRequest(() -> {
            Rate rate = bank.entityManager.find(Rate.class, saved.id);
            assertThat(rate.percent).as("from the cache").isZero();
            bank.acquireAndReleaseLock();
            assertThat(rate.percent).isEqualTo(5);
        });
    }

    @Test
    void allPersistenceUnitsAreRefreshedEvenWithoutAutoCommit() throws Exception {
        long id = bank.wallet();
        bank.runInRequest(() -> {
            List<Wallet> wallets = List.of(bank.findWallet(id), bank.secondEntityManager.find(Wallet.class, id));
            bank.withCommittedWallet(id, wallet -> wallet.balance = 10);
            bank.acquireAndReleaseLock();
            assertThat(wallets).allMatch(wallet -> wallet.balance == 10);
            // PostgreSQL rejects this call inside an open transaction
            bank.secondEntityManager.unwrap(Session.class).doWork(connection -> connection.setReadOnly(false));
        });
    }

    @Test
    void entityListenersCanAcquireLocks() throws Exception {
        Audited saved = new Audited();
        saved.id = Bank.newId();
        bank.runOnOtherInstance(other -> other.persist(saved));
        bank.runInRequest(() -> {
            Audited.LISTENER.set(bank::acquireAndReleaseLock);
            try {
                Audited audited = bank.entityManager.find(Audited.class, saved.id);
                bank.runOnOtherInstance(other ->
                        other.createQuery("update Audited set visits = 10").executeUpdate());
                bank.service.runLocked(saved.id, () -> audited.visits++);
            } finally {
                Audited.LISTENER.remove();
            }
        });
        bank.runOnOtherInstance(
                other -> assertThat(other.find(Audited.class, saved.id).visits).isEqualTo(11));
    }

    @Test
    void rowDeletedDuringRereadIsNotFound() throws Exception {
        Audited saved = new Audited();
        saved.id = Bank.newId();
        bank.runOnOtherInstance(other -> other.persist(saved));
        bank.runInRequest(() -> {
            Audited audited = bank.entityManager.find(Audited.class, saved.id);
            bank.runOnOtherInstance(other -> other.find(Audited.class, saved.id).visits = 10);
            Audited.LISTENER.set(() -> {
                Audited.LISTENER.remove();
                bank.runOnOtherInstance(other -> other.remove(other.find(Audited.class, saved.id)));
            });
            bank.acquireAndReleaseLock();
            assertThat(bank.entityManager.find(Audited.class, saved.id)).isNull();
            assertThatThrownBy(() -> bank.inTransaction(() -> audited.visits++))
                    .isInstanceOf(OptimisticLockingFailureException.class);
        });
    }
}
