package io.coordination.spring.internal.jpa;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.WithLock;
import io.coordination.causal.PayloadCodec;
import io.coordination.causal.internal.PayloadChecks;
import io.coordination.channel.Body;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.lifecycle.Applications;
import io.coordination.spring.message.JsonLibrary;
import io.coordination.work.internal.Verification;
import jakarta.persistence.Cacheable;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.hibernate.CacheMode;
import org.hibernate.Session;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.RequestBody;

/** Tests Hibernate's second-level cache and detached arguments. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class DataFromBeforeTheLockTests {

    private static final Applications applications = new Applications();
    private static final Resource LOCK = Resource.named("purse");
    private static ApplicationContext instance;
    private static EntityManager entities;
    private static Purses purses;

    private final long id = Bank.newId();

    @Entity(name = "Purse")
    @Cacheable
    public static class Purse {
        @Id
        long id;

        int coins;

        @ElementCollection(fetch = FetchType.EAGER)
        @Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
        List<String> notes = new ArrayList<>();

        public long getId() {
            return id;
        }

        public int getCoins() {
            return coins;
        }

        public List<String> getNotes() {
            return notes;
        }
    }

    static class Jpa {
        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource dataSource) {
            LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
            factory.setDataSource(dataSource);
            factory.setManagedTypes(PersistenceManagedTypes.of(Purse.class.getName()));
            factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
            factory.setJpaPropertyMap(Map.of(
                    "hibernate.hbm2ddl.auto",
                    "update",
                    "hibernate.cache.use_query_cache",
                    true,
                    "hibernate.cache.region.factory_class",
                    new InMemoryRegionFactory()));
            return factory;
        }

        @Bean
        JpaTransactionManager transactionManager(EntityManagerFactory factory) {
            return new JpaTransactionManager(factory);
        }
    }

    static class Purses {
        @WithLock("purse")
        @Transactional
        public void inTransaction(Runnable work) {
            work.run();
        }

        @WithLock("purse")
        public void withoutTransaction(Runnable work) {
            work.run();
        }

        @WithLock("purse")
        @Transactional
        public void save(Purse purse) {
            entities.merge(purse);
        }

        @WithLock("purse")
        public void edit(@RequestBody Purse purse) {}
    }

    @BeforeAll
    static void start() {
        instance = applications.start("POSTGRESQL", List.of(Jpa.class, Purses.class));
        entities = SharedEntityManagerCreator.createSharedEntityManager(instance.getBean(EntityManagerFactory.class));
        purses = instance.getBean(Purses.class);
    }

    @AfterAll
    static void stop() {
        applications.close();
    }

    @BeforeEach
    void makeTheCachesStale() {
        JdbcTemplate otherInstance = applications.jdbc("POSTGRESQL");
        otherInstance.update("insert into purse (id, coins) values (?, 0)", id);
        read();
        otherInstance.update("update purse set coins = 1 where id = ?", id);
        otherInstance.update("insert into purse_notes (purse_id, notes) values (?, 'new')", id);
    }

    /** Reads an entity, a collection and a query. */
    private List<Integer> read() {
        Purse purse = entities.find(Purse.class, id);
        return List.of(
                purse.coins,
                purse.notes.size(),
                entities.createQuery("select coins from Purse where id = :id", Integer.class)
                        .setParameter("id", id)
                        .setHint("org.hibernate.cacheable", true)
                        .getSingleResult());
    }

    private static void inOuterTransaction(Runnable work) {
        instance.getBean(TransactionTemplate.class).executeWithoutResult(status -> work.run());
    }

    @ParameterizedTest
    @ValueSource(strings = {"transaction", "no transaction", "outer transaction", "async"})
    void readsUnderALockComeFromTheDatabase(String route) {
        assertThat(entities.find(Purse.class, id).coins).as("without a lock").isZero();
        List<Integer> seen = new ArrayList<>();
        Runnable work = () -> seen.addAll(read());

        switch (route) {
            case "transaction" -> purses.inTransaction(work);
            case "no transaction" -> purses.withoutTransaction(work);
            case "outer transaction" -> inOuterTransaction(() -> purses.inTransaction(work));
            default ->
                instance.getBean(DistributedLockManager.class)
                        .callAsync(LOCK, lease -> CompletableFuture.runAsync(work, Runnable::run))
                        .join();
        }

        assertThat(seen).containsExactly(1, 1, 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"NORMAL", "GET"})
    void openSessionGetsItsModeBackAfterTheLastLock(CacheMode mode) throws InterruptedException {
        EntityManagerFactory factory = instance.getBean(EntityManagerFactory.class);
        try (EntityManager inView = factory.createEntityManager()) {
            TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(inView));
            Session session = inView.unwrap(Session.class);
            session.setCacheMode(mode);

            Lease outer = instance.getBean(DistributedLockManager.class).acquire(Resource.named("outer"));
            purses.inTransaction(() -> {});
            assertThat(session.getCacheMode().isGetEnabled()).isFalse();
            outer.close();
            assertThat(session.getCacheMode()).isEqualTo(mode);

            purses.inTransaction(() -> {});
            assertThat(session.getCacheMode()).isEqualTo(mode);
            assertThat(entities.find(Purse.class, id).coins)
                    .as("from the cache")
                    .isZero();
        } finally {
            TransactionSynchronizationManager.unbindResource(factory);
        }
    }

    @Test
    void writeUnderALockReachesLaterReads() {
        purses.inTransaction(() -> entities.find(Purse.class, id).coins++);

        assertThat(entities.find(Purse.class, id).coins).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"JACKSON_2", "JACKSON_3"})
    void proxyOfAnEntityIsAPayloadLikeAnyOther(JsonLibrary library) {
        PayloadCodec codec = library.payloadCodec(instance);
        purses.inTransaction(() -> assertThat(entities.getReference(Purse.class, id))
                .isNotExactlyInstanceOf(Purse.class)
                .satisfies(proxy -> {
                    byte[] json = codec.write(proxy);
                    Verification verification = codec.checks().verify(proxy, json);
                    PayloadChecks.Reading reading =
                            codec.checks().read(Body.of(json), Purse.class, verification.notes());

                    assertThat(verification.loss()).isNull();
                    assertThat(reading.change()).isNull();
                    assertThat(reading.value()).extracting("coins", "notes").containsExactly(1, List.of("new"));
                }));
    }

    @Test
    void onlyADetachedArgumentGetsAWarning(CapturedOutput log) {
        Purse created = new Purse();
        created.id = Bank.newId();
        purses.save(created);
        created.id = Bank.newId();
        inOuterTransaction(() -> purses.save(created));
        inOuterTransaction(() -> purses.save(entities.find(Purse.class, id)));
        purses.edit(created);
        assertThat(log).doesNotContain("detached");

        purses.save(entities.find(Purse.class, id));
        purses.save(entities.find(Purse.class, id));
        assertThat(log).containsOnlyOnce("gets a detached entity").contains("Purses.save", "Pass the id");
    }
}
