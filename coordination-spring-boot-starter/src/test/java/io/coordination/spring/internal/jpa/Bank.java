package io.coordination.spring.internal.jpa;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.SharedCacheMode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hibernate.resource.jdbc.spi.StatementInspector;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.function.Executable;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * A web application that uses Open EntityManager in View for two persistence units, plus separate database access that
 * simulates another instance.
 */
final class Bank {

    private static final Map<Database, Bank> INSTANCES = new EnumMap<>(Database.class);
    private static final AtomicLong IDS = new AtomicLong();

    /** The statements run by the application, excluding those of the other instance. */
    final List<String> statements = new CopyOnWriteArrayList<>();

    final HikariDataSource pool;
    final EntityManager entityManager;
    Service service;
    DistributedLockManager locks;
    ConfigurableApplicationContext application;

    /**
     * The entity manager of the second persistence unit. Its pool has a single connection without auto-commit, and it
     * uses batch fetching.
     */
    final EntityManager secondEntityManager;

    private final Database database;
    private final EntityManagerFactory firstFactory;
    private final EntityManagerFactory secondFactory;
    private final EntityManagerFactory otherInstanceFactory;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({TestController.class, Service.class})
    static class App {}

    @RestController
    static class TestController {
        final Map<Long, Runnable> requests = new ConcurrentHashMap<>();

        @PostMapping("/{id}")
        void serve(@PathVariable("id") long id) {
            requests.getOrDefault(id, () -> {}).run();
        }
    }

    static class Service {
        @WithLock(name = "wallet", key = "#p0")
        @Transactional
        public void runLocked(long id, Runnable work) {
            work.run();
        }

        @WithLock(name = "wallet", key = "#p0")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void inNewTransaction(long id, Runnable work) {
            work.run();
        }

        @WithLock(name = "audit")
        @Transactional
        public void runAudited(Runnable work) {
            work.run();
        }

        @AtomicOperation
        @WithLock(name = "wallet", key = "#p0")
        @Transactional
        public void operation(long id, Runnable work) {
            work.run();
        }
    }

    /** Closes the applications after a test class. Databases and persistence units are reused by the next class. */
    static final class CloseApplications implements AfterAllCallback {
        @Override
        public void afterAll(ExtensionContext context) {
            INSTANCES.values().forEach(bank -> bank.application.close());
        }
    }

    static Bank forDatabase(Database database) {
        Bank bank = INSTANCES.computeIfAbsent(database, Bank::new);
        if (!bank.application.isActive()) {
            bank.start();
        }
        return bank;
    }

    private Bank(Database database) {
        this.database = database;
        pool = database.pool(4);
        HikariDataSource secondPool = database.pool(1);
        secondPool.setAutoCommit(false);
        otherInstanceFactory = entityManagerFactory(database.pool(2), Map.of("hibernate.hbm2ddl.auto", "update"));
        firstFactory = createRecordingFactory(
                pool, Map.of("hibernate.cache.region.factory_class", new InMemoryRegionFactory()));
        secondFactory = createRecordingFactory(secondPool, Map.of("hibernate.default_batch_fetch_size", 16));
        entityManager = SharedEntityManagerCreator.createSharedEntityManager(firstFactory);
        secondEntityManager = SharedEntityManagerCreator.createSharedEntityManager(secondFactory);
        start();
    }

    private void start() {
        application = new SpringApplicationBuilder(App.class)
                .registerShutdownHook(false)
                .initializers((GenericApplicationContext beans) -> {
                    beans.registerBean(DataSource.class, () -> new DelegatingDataSource(pool));
                    beans.registerBean(JpaTransactionManager.class, () -> new JpaTransactionManager(firstFactory));
                    beans.registerBean("first", WebMvcConfigurer.class, () -> openInView(firstFactory));
                    beans.registerBean("second", WebMvcConfigurer.class, () -> openInView(secondFactory));
                })
                .run(
                        "--server.address=127.0.0.1",
                        "--server.port=0",
                        "--coordination.jdbc.initialize-schema=always",
                        "--coordination.store=local",
                        "--coordination.election.groups.bank.priority=0");
        service = application.getBean(Service.class);
        locks = application.getBean(DistributedLockManager.class);
    }

    EntityManagerFactory createRecordingFactory(DataSource dataSource, Map<String, Object> settings) {
        Map<String, Object> allSettings = new HashMap<>(settings);
        List<String> recorded = statements;
        allSettings.put("hibernate.session_factory.statement_inspector", (StatementInspector) sql -> {
            recorded.add(sql);
            return sql;
        });
        return entityManagerFactory(dataSource, allSettings);
    }

    static EntityManagerFactory entityManagerFactory(DataSource dataSource, Map<String, Object> settings) {
        LocalContainerEntityManagerFactoryBean entityManagerFactory = new LocalContainerEntityManagerFactoryBean();
        entityManagerFactory.setDataSource(dataSource);
        entityManagerFactory.setManagedTypes(
                PersistenceManagedTypes.of(Stream.concat(Model.TYPES.stream(), RareMappings.TYPES.stream())
                        .map(Class::getName)
                        .toArray(String[]::new)));
        entityManagerFactory.setSharedCacheMode(SharedCacheMode.ENABLE_SELECTIVE);
        entityManagerFactory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        entityManagerFactory.setJpaPropertyMap(settings);
        entityManagerFactory
                .getJpaPropertyMap()
                .put("hibernate.type.json_format_mapper", new RareMappings.JsonFormatMapper());
        entityManagerFactory.afterPropertiesSet();
        return Objects.requireNonNull(entityManagerFactory.getObject());
    }

    private static WebMvcConfigurer openInView(EntityManagerFactory entityManagerFactory) {
        OpenEntityManagerInViewInterceptor interceptor = new OpenEntityManagerInViewInterceptor();
        interceptor.setEntityManagerFactory(entityManagerFactory);
        return new WebMvcConfigurer() {
            @Override
            public void addInterceptors(InterceptorRegistry registry) {
                registry.addWebRequestInterceptor(interceptor);
            }
        };
    }

    static long newId() {
        return IDS.incrementAndGet();
    }

    /** Runs the code in a controller, and rethrows any exception. */
    void runInRequest(Executable handler) throws Exception {
        long id = newId();
        CompletableFuture<Boolean> outcome = new CompletableFuture<>();
        application.getBean(TestController.class).requests.put(id, () -> {
            try {
                handler.execute();
                outcome.complete(true);
            } catch (Throwable failure) {
                outcome.completeExceptionally(failure);
            }
        });
        String port = application.getEnvironment().getProperty("local.server.port");
        client.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + id))
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.discarding());
        if (!outcome.getNow(false)) {
            throw new AssertionError("The request did not reach the controller.");
        }
    }

    /** Runs and commits a transaction as another instance would. */
    void runOnOtherInstance(Consumer<EntityManager> work) {
        otherInstanceFactory.runInTransaction(work);
    }

    /** Acquires and releases a lock, without a transaction. */
    void acquireAndReleaseLock() {
        try {
            locks.acquire(Resource.of("wallet", "any")).close();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    void inTransaction(Runnable work) {
        inTransaction(TransactionDefinition.ISOLATION_READ_COMMITTED, work);
    }

    void inTransaction(int isolation, Runnable work) {
        TransactionTemplate transaction = new TransactionTemplate(application.getBean(JpaTransactionManager.class));
        transaction.setIsolationLevel(isolation);
        transaction.executeWithoutResult(status -> work.run());
    }

    /** Creates a wallet, lets {@code initializer} populate it, saves it, and returns its id. */
    long wallet(Consumer<Model.Wallet> initializer) {
        Model.Wallet newWallet = new Model.Wallet();
        newWallet.id = newId();
        newWallet.address = new Model.Address();
        newWallet.address.city = "Oslo";
        initializer.accept(newWallet);
        runOnOtherInstance(other -> {
            if (newWallet.customer != null) {
                other.persist(newWallet.customer);
            }
            other.persist(newWallet);
        });
        return newWallet.id;
    }

    long wallet() {
        return wallet(ignored -> {});
    }

    /** Changes or checks the committed state of a wallet. */
    void withCommittedWallet(long id, Consumer<Model.Wallet> work) {
        runOnOtherInstance(other -> work.accept(other.find(Model.Wallet.class, id)));
    }

    Model.Wallet findWallet(long id) {
        return entityManager.find(Model.Wallet.class, id);
    }

    static Model.Payment addPayment(Model.Wallet wallet, int amount) {
        Model.Payment payment = new Model.Payment();
        payment.id = newId();
        payment.amount = amount;
        payment.wallet = wallet;
        wallet.payments.add(payment);
        return payment;
    }

    static Model.Customer newCustomer(String name) {
        Model.Customer customer = new Model.Customer();
        customer.id = newId();
        customer.name = name;
        return customer;
    }
}
