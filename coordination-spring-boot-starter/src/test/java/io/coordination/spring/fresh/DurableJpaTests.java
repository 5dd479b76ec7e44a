package io.coordination.spring.fresh;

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
class DurableJpaTests {

    private static final AtomicLong IDS = new AtomicLong(7_000_000);

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(Shop.class)
    static class App {}

    static class Shop {

        private final List<Long> refunds = new CopyOnWriteArrayList<>();
        private final EntityManager entities;

        Shop(EntityManagerFactory unit) {
            entities = SharedEntityManagerCreator.createSharedEntityManager(unit);
        }

        /**
         * Opens a wallet. The insert is flushed only on commit, after the verdict (the outcome of the operation) has
         * been written to the journal.
         */
        @AtomicOperation(name = "open", id = "#call", rollback = "refund", durable = true)
        @WithLock(name = "wallet", key = "#wallet")
        @Transactional
        public long open(long call, long wallet) {
            Model.Wallet opened = new Model.Wallet();
            opened.id = wallet;
            entities.persist(opened);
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
    @StoreSource({"POSTGRESQL", "MARIADB", "MYSQL"})
    void verdictIsCommittedAtomicallyWithEntities(Database database) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(20);
        try (HikariDataSource pool = database.pool(2);
                EntityManagerFactory unit = Bank.unit(pool, Map.of("hibernate.hbm2ddl.auto", "update"));
                ConfigurableApplicationContext application = start(pool, unit)) {
            Shop shop = application.getBean(Shop.class);
            TransactionTemplate transaction = application.getBean(TransactionTemplate.class);
            long first = IDS.incrementAndGet();
            assertThat(shop.open(first, first)).isEqualTo(first);
            assertThat(shop.open(first, first)).as("the stored result").isEqualTo(first);

            long failing = IDS.incrementAndGet();
            assertThatExceptionOfType(DataIntegrityViolationException.class)
                    .isThrownBy(() -> shop.open(failing, first));
            assertThat(shop.refunds()).containsExactly(failing);
            assertThat(shop.open(failing, failing)).as("the id is free again").isEqualTo(failing);

            List<Callable<Long>> calls = LongStream.generate(IDS::incrementAndGet)
                    .limit(60)
                    .<Callable<Long>>mapToObj(id -> () -> transaction.execute(status -> shop.open(id, id)))
                    .toList();
            for (Future<Long> call : threads.invokeAll(calls)) {
                assertThat(shop.open(call.get(), call.get())).isEqualTo(call.get());
            }

            long rolledBack = IDS.incrementAndGet();
            transaction.executeWithoutResult(status -> {
                shop.open(rolledBack, rolledBack);
                status.setRollbackOnly();
            });
            DurableOperations durable = application.getBean(DurableOperations.class);
            Awaitility.await().untilAsserted(() -> assertThat(shop.refunds()).containsExactly(failing, rolledBack));
            assertThat(durable.status().storedResults()).isEqualTo(61);
            assertThat(durable.stuck(1)).isEmpty();
        } finally {
            threads.shutdownNow();
        }
    }

    private static ConfigurableApplicationContext start(DataSource pool, EntityManagerFactory unit) {
        return new SpringApplicationBuilder(App.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .initializers((GenericApplicationContext beans) -> {
                    beans.registerBean(DataSource.class, () -> pool, bean -> bean.setDestroyMethodName(""));
                    beans.registerBean(EntityManagerFactory.class, () -> unit, bean -> bean.setDestroyMethodName(""));
                    beans.registerBean(JpaTransactionManager.class, () -> new JpaTransactionManager(unit));
                })
                .run("--coordination.jdbc.initialize-schema=always", "--coordination.operations.concurrency=32");
    }
}
