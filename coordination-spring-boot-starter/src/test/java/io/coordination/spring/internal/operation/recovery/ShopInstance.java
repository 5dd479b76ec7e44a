package io.coordination.spring.internal.operation.recovery;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.journal.DurableOperations;
import io.coordination.journal.Journal;
import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.spring.autoconfigure.EnableStarter;
import io.coordination.test.network.Wire;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * An application with a {@link Shop}, whose database connections go through a TCP proxy ({@link Wire}). Its lease is
 * long enough to survive a JVM pause. So that tests need not wait for it to expire, {@link #pause} and {@link #kill}
 * also advance time by a minute, both on the instance's clock and for its leases in the database.
 */
final class ShopInstance implements AutoCloseable {

    static final int POOL_SIZE = 4;
    static final int RECOVERY_CONCURRENCY = 3;

    private static final long MINUTE_IN_MICROS = 60_000_000;

    @EnableStarter(
            with = {
                "DataSource",
                "DataSourceTransactionManager",
                "JdbcTemplate",
                "Transaction",
                "Jackson",
                "Metrics",
                "CompositeMeterRegistry",
                "SimpleMetricsExport"
            })
    @Import(Shop.class)
    static class Application {}

    final String node;
    final Wire wire;
    final Shop shop;
    final DurableOperations durableOperations;
    final DistributedLockManager locks;
    final AtomicOperationExecutor operations;

    private final Cluster cluster;
    private final ConfigurableApplicationContext context;
    private final AtomicLong clockOffsetMicros = new AtomicLong();
    private final AtomicLong uptimeOffsetNanos = new AtomicLong();
    private volatile String ownerId = "";
    private volatile boolean isScanning = true;
    private boolean wasKilled;

    ShopInstance(String node, Cluster cluster, Consumer<GenericApplicationContext> beanRegistrar, String... settings) {
        this.node = node;
        this.cluster = cluster;
        wire = new Wire(0, cluster.port);
        context = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.main.banner-mode=off",
                        "spring.application.name=shop",
                        "spring.datasource.url=" + cluster.database.url(wire.port()),
                        "spring.datasource.hikari.maximum-pool-size=" + POOL_SIZE,
                        "coordination.node-id=" + node,
                        "coordination.store=jdbc",
                        "coordination.peers.enabled=false",
                        "coordination.jdbc.initialize-schema=always",
                        "coordination.operations.rollback-attempts=1",
                        "coordination.operations.durable.lease=4s",
                        "coordination.operations.durable.recovery-concurrency=" + RECOVERY_CONCURRENCY,
                        "coordination.operations.durable.retry-backoff=1h",
                        "coordination.operations.durable.maximum-retry-backoff=3h")
                .initializers((GenericApplicationContext applicationContext) -> {
                    addBeans(applicationContext);
                    beanRegistrar.accept(applicationContext);
                })
                .run(settings);
        shop = bean(Shop.class);
        durableOperations = bean(DurableOperations.class);
        locks = bean(DistributedLockManager.class);
        operations = bean(AtomicOperationExecutor.class);
    }

    /**
     * Skips the first half lease, during which an instance takes over no operations. The clock advances in small steps,
     * because the instance must renew its lease without a gap.
     */
    void skipStartupDelay() {
        for (int step = 0; step < 3; step++) {
            String point = node + " before renew";
            // The start of a second renewal shows that the first has been recorded
            int expected = cluster.script.count(point) + 2;
            Cluster.await(() -> {
                durableOperations.startRecovery();
                return cluster.script.count(point) >= expected;
            });
            uptimeOffsetNanos.addAndGet(Duration.ofMillis(700).toNanos());
        }
    }

    private void addBeans(GenericApplicationContext applicationContext) {
        TimeSource systemTime = new SystemTimeSource();
        // In a pause only the wall clock jumps, as on a machine that was suspended
        applicationContext.registerBean(
                TimeSource.class,
                () -> () -> new Moment(
                        systemTime.nanos() + uptimeOffsetNanos.get(), systemTime.micros() + clockOffsetMicros.get()));
        applicationContext.registerBean(Script.class, () -> cluster.script);
        applicationContext.getBeanFactory().addBeanPostProcessor(new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                return bean instanceof Journal journal
                        ? Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {Journal.class},
                                (proxy, method, arguments) -> invokeJournal(journal, method, arguments))
                        : bean;
            }
        });
    }

    private Object invokeJournal(Journal journal, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("renew")) {
            ownerId = (String) arguments[0];
        } else if (method.getName().equals("due") && !isScanning) {
            Script.fail();
        }
        cluster.script.reach(node + " before " + method.getName());
        try {
            Object result = method.invoke(journal, arguments);
            cluster.script.reach(node + " after " + method.getName());
            return result;
        } catch (InvocationTargetException wrapper) {
            throw wrapper.getCause();
        }
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    /** Returns a new template, whose settings may be changed. */
    TransactionTemplate newTransactionTemplate() {
        return new TransactionTemplate(bean(PlatformTransactionManager.class));
    }

    /**
     * Stops scanning the journal. The instance then rolls back another instance's operation only for a caller that
     * needs its lock or id.
     */
    void stopScans() {
        isScanning = false;
    }

    void startScans() {
        isScanning = true;
    }

    /** Starts recovery immediately instead of waiting for the next poll. */
    void pollNow() {
        if (isScanning) {
            durableOperations.startRecovery();
        }
    }

    /**
     * Simulates a pause, during which connections and transactions stay open. The test must block the instance's
     * threads.
     */
    void pause() {
        wire.silence(true, true);
        advanceOneMinute();
    }

    /**
     * Like {@link #pause}, but the lease is still valid according to the instance's own clock. Only the unique key on
     * the operation's verdict (its recorded outcome) then prevents the instance from committing.
     */
    void pauseUnnoticed() {
        wire.silence(true, true);
        expireLeasesInDatabase();
        // This renewal reaches the database when the instance resumes
        durableOperations.startRecovery();
    }

    /**
     * Simulates a kill, after which the database rolls back the instance's transactions. The test must block the
     * instance's threads.
     */
    void kill() {
        disconnect();
        advanceOneMinute();
    }

    void disconnect() {
        wasKilled = true;
        wire.cut();
    }

    private void advanceOneMinute() {
        clockOffsetMicros.addAndGet(MINUTE_IN_MICROS);
        expireLeasesInDatabase();
    }

    private void expireLeasesInDatabase() {
        cluster.jdbc.update(
                "update coordination_operation_owner set expires_at = expires_at - ? where id = ?",
                MINUTE_IN_MICROS,
                ownerId);
        cluster.jdbc.update(
                "update coordination_lock set lease_until = lease_until - ? where owner like ?",
                MINUTE_IN_MICROS,
                node + "%");
    }

    void resume() {
        wire.heal();
        if (wasKilled) {
            wasKilled = false;
            bean(HikariDataSource.class).getHikariPoolMXBean().softEvictConnections();
            // The starter validates its own connections only after they have been idle for a while
            awaitRenewals(3);
        }
    }

    void awaitRenewals(int count) {
        String point = node + " after renew";
        int expected = cluster.script.count(point) + count;
        Cluster.await(() -> cluster.script.count(point) >= expected);
    }

    @Override
    public void close() {
        context.close();
        wire.close();
    }
}
