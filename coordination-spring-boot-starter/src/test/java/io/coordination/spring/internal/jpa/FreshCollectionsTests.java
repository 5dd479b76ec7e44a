package io.coordination.spring.internal.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.jdbc.StoreSource;
import io.coordination.spring.internal.jpa.Model.Customer;
import io.coordination.spring.internal.jpa.Model.Payment;
import io.coordination.spring.internal.jpa.Model.Step;
import io.coordination.spring.internal.jpa.Model.Wallet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.hibernate.proxy.HibernateProxy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.dao.OptimisticLockingFailureException;

/** Tests for collections that a request loaded before acquiring its lock. */
@ParameterizedClass
@StoreSource(
        value = {"POSTGRESQL", "MARIADB", "MYSQL"},
        embeddedOnly = "POSTGRESQL")
@ExtendWith(Bank.CloseApplications.class)
@Tag("integration")
class FreshCollectionsTests {

    private final Bank bank;
    private final long id;

    FreshCollectionsTests(Database database) {
        bank = Bank.forDatabase(database);
        id = bank.wallet(wallet -> {
            Bank.addPayment(wallet, 1);
            Bank.addPayment(wallet, 2);
            wallet.tags.addAll(List.of("a", "b"));
            wallet.limits.putAll(Map.of("day", 1, "week", 2));
            wallet.steps.addAll(List.of(new Step("a"), new Step("b")));
            wallet.address.phones.add("1");
        });
    }

    private Wallet loadWalletWithCollections() {
        Wallet wallet = bank.findWallet(id);
        List.of(wallet.payments, wallet.tags, wallet.limits, wallet.steps, wallet.address.phones)
                .forEach(Hibernate::initialize);
        return wallet;
    }

    @Test
    void refreshedCollectionsCanBeChangedAndSaved() throws Exception {
        bank.runInRequest(() -> {
            Wallet wallet = loadWalletWithCollections();
            Set<String> tags = wallet.tags;
            bank.withCommittedWallet(id, other -> {
                other.balance = 10;
                other.payments.remove(0);
                Bank.addPayment(other, 3);
                other.tags.remove("a");
                other.tags.add("c");
                other.limits.putAll(Map.of("day", 2, "week", 1));
                Collections.reverse(other.steps);
                other.address.phones.add("2");
            });
            bank.service.runLocked(id, () -> {
                assertThat(wallet.payments).extracting(Payment::amount).containsExactly(2, 3);
                assertThat(wallet.limits).isEqualTo(Map.of("day", 2, "week", 1));
                assertThat(wallet.steps).extracting(Step::name).containsExactly("b", "a");
                assertThat(wallet.payments).noneMatch(HibernateProxy.class::isInstance);
                wallet.payments.remove(1);
                Bank.addPayment(wallet, 4);
                tags.add("d");
                wallet.steps.add(new Step("c"));
                wallet.address.phones.add("3");
            });
        });
        bank.withCommittedWallet(id, wallet -> {
            assertThat(wallet.payments).extracting(Payment::amount).containsExactly(2, 4);
            assertThat(wallet.tags).containsOnly("b", "c", "d");
            assertThat(wallet.steps).extracting(Step::name).containsExactly("b", "a", "c");
            assertThat(wallet.address.phones).containsExactlyInAnyOrder("1", "2", "3");
        });
    }

    @Test
    void sortedCollectionIsReorderedOnRefresh() throws Exception {
        bank.runInRequest(() -> {
            Wallet wallet = loadWalletWithCollections();
            bank.withCommittedWallet(id, other -> other.payments.get(0).amount = 3);
            bank.acquireAndReleaseLock();
            assertThat(wallet.payments).extracting(Payment::amount).containsExactly(2, 3);
        });
    }

    @Test
    void rereadingCausesNoWrite() throws Exception {
        bank.runInRequest(() -> {
            loadWalletWithCollections();
            bank.withCommittedWallet(id, other -> {
                other.balance = 10;
                other.payments.clear();
                other.tags.clear();
                other.steps.remove(0);
            });
            bank.statements.clear();
            bank.service.runLocked(id, () -> {});
            assertThat(bank.statements).allMatch(sql -> sql.startsWith("select"));
        });
    }

    @Test
    void iterationSurvivesCollectionRefresh() throws Exception {
        bank.runInRequest(() -> {
            Wallet wallet = loadWalletWithCollections();
            for (Payment payment : wallet.payments) {
                bank.withCommittedWallet(id, other -> Bank.addPayment(other, 100));
                bank.service.runLocked(payment.id, () -> payment.amount += 10);
            }
            assertThat(wallet.payments).hasSize(4);
        });
        bank.withCommittedWallet(
                id,
                wallet ->
                        assertThat(wallet.payments).extracting(Payment::amount).containsExactly(11, 12, 100, 100));
    }

    @Test
    void changedCollectionsSurviveRefreshOfTheirOwner() throws Exception {
        bank.runInRequest(() -> {
            Wallet wallet = bank.findWallet(id);
            Bank.addPayment(wallet, 3);
            wallet.tags.remove("a");
            bank.withCommittedWallet(id, other -> other.balance = 10);
            bank.service.runLocked(id, () -> wallet.balance++);
        });
        bank.withCommittedWallet(id, wallet -> {
            assertThat(wallet.balance).isEqualTo(11);
            assertThat(wallet.payments).hasSize(3);
            assertThat(wallet.tags).containsOnly("b");
        });
    }

    @Test
    void replacedCollectionIsSaved() throws Exception {
        bank.runInRequest(() -> {
            bank.findWallet(id).tags = new HashSet<>(Set.of("z"));
            bank.withCommittedWallet(id, other -> other.balance = 10);
            bank.service.runLocked(id, () -> {});
        });
        bank.withCommittedWallet(id, wallet -> assertThat(wallet.tags).containsOnly("z"));
    }

    @Test
    void versionStillProtectsChangedCollection() throws Exception {
        Customer saved = Bank.newCustomer("Ann");
        bank.runOnOtherInstance(other -> other.persist(saved));
        bank.runInRequest(() -> {
            bank.entityManager.find(Customer.class, saved.id).roles.add("buyer");
            bank.runOnOtherInstance(
                    other -> other.find(Customer.class, saved.id).roles.add("seller"));
            assertThatThrownBy(() -> bank.service.runLocked(saved.id, () -> {}))
                    .isInstanceOf(OptimisticLockingFailureException.class);
        });
    }

    @Test
    void enabledFilterAppliesToRefreshedCollection() throws Exception {
        bank.runInRequest(() -> {
            bank.entityManager.unwrap(Session.class).enableFilter("large").setParameter("least", 2);
            Wallet wallet = loadWalletWithCollections();
            bank.withCommittedWallet(id, other -> Bank.addPayment(other, 3));
            bank.acquireAndReleaseLock();
            assertThat(wallet.payments).extracting(Payment::amount).containsExactly(2, 3);
        });
    }
}
