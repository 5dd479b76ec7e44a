package io.coordination.spring.internal.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.jdbc.StoreSource;
import io.coordination.journal.DurableOperations;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests durable operations with JPA, using more threads than connections. */
@Tag("integration")
class DurableJpaTests {

    private static final AtomicLong IDS = new AtomicLong(7_000_000);

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(Shop.class)
    static class App {}

    static class Shop {

        private final List<Long> refunds = new CopyOnWriteArrayList<>();
        private final EntityManager entityManager;

        Shop(EntityManagerFactory entityManagerFactory) {
            entityManager = SharedEntityManagerCreator.createSharedEntityManager(entityManagerFactory);
        }

        /**
         * Opens a wallet. The insert is flushed only on commit, after the verdict (the outcome of the operation) has
         * been written to the journal.
         */
        @AtomicOperation(name = "open", id = "#call", rollback = "refund", durable = true)
        @WithLock(name = "wallet", key = "#wallet")
        @Transactional
        public long open(long call, long wallet) {
            Model.Wallet newWallet = new Model.Wallet();
            newWallet.id = wallet;
            entityManager.persist(newWallet);
            return wallet;
        }

        void refund(long call, long wallet) {
            refunds.add(call);
        }

        List<Long> refunds() {
            return refunds;
        }
    }

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL", "MARIADB", "MYSQL"},
            embeddedOnly = "POSTGRESQL")
    void verdictIsCommittedAtomicallyWithEntities(Database database) throws Exception {
        ExecutorService executor = Executors.newFixedThreadPool(20);
        try (HikariDataSource pool = database.pool(2);
                EntityManagerFactory entityManagerFactory =
                        Bank.entityManagerFactory(pool, Map.of("hibernate.hbm2ddl.auto", "update"));
                ConfigurableApplicationContext application = start(pool, entityManagerFactory)) {
            Shop shop = application.getBean(Shop.class);
            TransactionTemplate transaction = application.getBean(TransactionTemplate.class);
            long firstId = IDS.incrementAndGet();
            assertThat(shop.open(firstId, firstId)).isEqualTo(firstId);
            assertThat(shop.open(firstId, firstId)).as("the stored result").isEqualTo(firstId);

            long failingId = IDS.incrementAndGet();
            assertThatExceptionOfType(DataIntegrityViolationException.class)
                    .isThrownBy(() -> shop.open(failingId, firstId));
            assertThat(shop.refunds()).containsExactly(failingId);
            assertThat(shop.open(failingId, failingId))
                    .as("the id is free again")
                    .isEqualTo(failingId);

            List<Callable<Long>> calls = LongStream.generate(IDS::incrementAndGet)
                    .limit(60)
                    .<Callable<Long>>mapToObj(id -> () -> transaction.execute(status -> shop.open(id, id)))
                    .toList();
            for (Future<Long> call : executor.invokeAll(calls)) {
                assertThat(shop.open(call.get(), call.get())).isEqualTo(call.get());
            }

            long rolledBackId = IDS.incrementAndGet();
            transaction.executeWithoutResult(status -> {
                shop.open(rolledBackId, rolledBackId);
                status.setRollbackOnly();
            });
            DurableOperations durable = application.getBean(DurableOperations.class);
            Awaitility.await().untilAsserted(() -> assertThat(shop.refunds()).containsExactly(failingId, rolledBackId));
            assertThat(durable.status().storedResults()).isEqualTo(61);
            assertThat(durable.stuck(1)).isEmpty();
        } finally {
            executor.shutdownNow();
        }
    }

    private static ConfigurableApplicationContext start(DataSource pool, EntityManagerFactory entityManagerFactory) {
        return new SpringApplicationBuilder(App.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .initializers((GenericApplicationContext beans) -> {
                    beans.registerBean(DataSource.class, () -> pool, bean -> bean.setDestroyMethodName(""));
                    beans.registerBean(
                            EntityManagerFactory.class,
                            () -> entityManagerFactory,
                            bean -> bean.setDestroyMethodName(""));
                    beans.registerBean(
                            JpaTransactionManager.class, () -> new JpaTransactionManager(entityManagerFactory));
                })
                .run(
                        "--spring.application.name=shop",
                        "--coordination.jdbc.initialize-schema=always",
                        "--coordination.operations.concurrency=32");
    }
}
