package io.coordination.spring.internal.transaction;

import static io.coordination.spring.TestEnvironment.overriding;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.spring.autoconfigure.EnableStarter;
import io.coordination.spring.internal.transaction.Entities.Account;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.mariadb.jdbc.MariaDbDataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** One instance of an application that reaches its accounts with JDBC or with JPA. */
public final class Shop implements AutoCloseable {

    public enum Access {
        JDBC,
        JPA
    }

    @Configuration(proxyBeanMethods = false)
    @EnableStarter(with = {"Transaction", "Jackson", "TaskScheduling"})
    static class App {}

    private static final AtomicLong IDS = new AtomicLong(1_000_000);

    /** Takes part in the application's transactions. */
    public final JdbcTemplate jdbc;

    /** Sees only what is committed. */
    public final JdbcTemplate outside;

    private final DataSource dataSource;
    private final HikariDataSource outsidePool;
    private final @Nullable EntityManagerFactory factory;
    private final ConfigurableApplicationContext context;

    public static Shop start(DataSource database, Access access, List<Class<?>> beans, String... properties) {
        return new Shop(pool(database), database, access, beans, properties);
    }

    /** @param dataSource the application's bean, which is closed with it */
    public Shop(DataSource dataSource, DataSource database, Access access, List<Class<?>> beans, String... properties) {
        this.dataSource = dataSource;
        this.jdbc = new JdbcTemplate(dataSource);
        this.outsidePool = pool(database);
        this.outside = new JdbcTemplate(outsidePool);
        this.factory = access == Access.JPA ? createFactory(dataSource) : null;
        this.context = new SpringApplicationBuilder(App.class)
                .sources(beans.toArray(Class<?>[]::new))
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .properties(
                        "spring.application.name=shop",
                        "coordination.node-id=shop-" + newId(),
                        "coordination.peers.enabled=false",
                        "coordination.jdbc.initialize-schema=always")
                .environment(overriding(properties))
                .initializers((GenericApplicationContext registry) -> registerBeans(registry))
                .run();
    }

    private void registerBeans(GenericApplicationContext beans) {
        beans.registerBean("dataSource", DataSource.class, () -> dataSource);
        beans.registerBean(JdbcTemplate.class, () -> jdbc);
        if (factory == null) {
            beans.registerBean(
                    "transactionManager",
                    JdbcTransactionManager.class,
                    () -> new JdbcTransactionManager(dataSource),
                    bean -> bean.setPrimary(true));
        } else {
            beans.registerBean(EntityManagerFactory.class, () -> factory);
            beans.registerBean(
                    "transactionManager",
                    JpaTransactionManager.class,
                    () -> new JpaTransactionManager(factory),
                    bean -> bean.setPrimary(true));
        }
    }

    public static HikariDataSource pool(DataSource database) {
        HikariDataSource pool = new HikariDataSource();
        // Only with a URL can the starter's own connections to MariaDB and MySQL send several statements at once
        if (database instanceof MariaDbDataSource mariaDb) {
            pool.setJdbcUrl(mariaDb.getUrl());
        } else if (database instanceof DriverManagerDataSource driver && driver.getUsername() == null) {
            pool.setJdbcUrl(driver.getUrl());
        } else {
            pool.setDataSource(database);
        }
        pool.setMinimumIdle(0);
        return pool;
    }

    /** Returns a router that always chooses the tenant. */
    public static DataSource route(DataSource tenant, @Nullable DataSource defaultTarget) {
        AbstractRoutingDataSource routed = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return "tenant";
            }
        };
        routed.setTargetDataSources(Map.of("tenant", tenant));
        if (defaultTarget != null) {
            routed.setDefaultTargetDataSource(defaultTarget);
        }
        routed.afterPropertiesSet();
        return routed;
    }

    private static EntityManagerFactory createFactory(DataSource dataSource) {
        LocalContainerEntityManagerFactoryBean bean = new LocalContainerEntityManagerFactoryBean();
        bean.setDataSource(dataSource);
        bean.setManagedTypes(Entities.TYPES);
        bean.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        bean.afterPropertiesSet();
        return Objects.requireNonNull(bean.getObject());
    }

    public static long newId() {
        return IDS.incrementAndGet();
    }

    public static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2))
                .until(condition);
    }

    public BeanFactory beans() {
        return context;
    }

    public <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    public <T> T bean(String name, Class<T> type) {
        return context.getBean(name, type);
    }

    public boolean usesJpa() {
        return factory != null;
    }

    public EntityManager entities() {
        return SharedEntityManagerCreator.createSharedEntityManager(Objects.requireNonNull(factory));
    }

    /** Binds a persistence context to the thread, as open-in-view does, until the returned action runs. */
    public Runnable openInView() {
        EntityManagerFactory known = Objects.requireNonNull(factory);
        EntityManager entities = known.createEntityManager();
        TransactionSynchronizationManager.bindResource(known, new EntityManagerHolder(entities));
        return () -> {
            TransactionSynchronizationManager.unbindResource(known);
            entities.close();
        };
    }

    public TransactionTemplate transaction(int isolation) {
        TransactionTemplate transaction = new TransactionTemplate(bean(PlatformTransactionManager.class));
        transaction.setIsolationLevel(isolation);
        return transaction;
    }

    public void inTransaction(Runnable work) {
        transaction(TransactionDefinition.ISOLATION_DEFAULT).executeWithoutResult(status -> work.run());
    }

    /** Runs the work under a lock from code, with the configured options. */
    public void locked(Resource resource, Runnable work) {
        try {
            bean(DistributedLockManager.class).run(resource, lease -> work.run());
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    /** Commits an account without money, and returns its id. */
    public long createAccount() {
        long id = newId();
        outside.update("insert into account (id) values (?)", id);
        return id;
    }

    /** Adds an account in the thread's transaction. JPA inserts it, and then runs the action, only in the commit. */
    public void addAccount(long id, int balance, Runnable whenInserted) {
        if (usesJpa()) {
            Account account = new Account();
            account.id = id;
            account.balance = balance;
            account.whenInserted = whenInserted;
            entities().persist(account);
        } else {
            jdbc.update("insert into account (id, balance) values (?, ?)", id, balance);
            whenInserted.run();
        }
    }

    /** Reads the balance, runs the action, and writes the balance plus one. */
    public void deposit(long id, Runnable afterRead) {
        if (usesJpa()) {
            Account account = entities().find(Account.class, id);
            afterRead.run();
            account.balance++;
        } else {
            int balance = readBalance(jdbc, id);
            afterRead.run();
            jdbc.update("update account set balance = ? where id = ?", balance + 1, id);
        }
    }

    public int committedBalance(long id) {
        return readBalance(outside, id);
    }

    private static int readBalance(JdbcTemplate jdbc, long id) {
        return Objects.requireNonNull(
                jdbc.queryForObject("select balance from account where id = ?", Integer.class, id));
    }

    public boolean hasRow(String tableAndCondition, Object... values) {
        return !outside.queryForList("select 1 from " + tableAndCondition, values)
                .isEmpty();
    }

    @Override
    public void close() {
        context.close();
        outsidePool.close();
    }
}
