package io.coordination.spring.autoconfigure;

import io.coordination.channel.Channel;
import io.coordination.discovery.Discovery;
import io.coordination.discovery.Mailbox;
import io.coordination.jdbc.FallbackMailbox;
import io.coordination.jdbc.JdbcJobStore;
import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.jdbc.JdbcRegistry;
import io.coordination.jdbc.JobTable;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.MailboxTable;
import io.coordination.jdbc.PostgresWakeUps;
import io.coordination.jdbc.TableMailbox;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.fence.GrantRaiser;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableInitializer;
import io.coordination.job.JobStore;
import io.coordination.job.LocalJobStore;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.lock.internal.FreeLockPolling;
import io.coordination.spring.autoconfigure.internal.startup.BootAutoConfigurationNames;
import io.coordination.spring.internal.fence.FenceRuntime;
import io.coordination.spring.internal.link.ClusterName;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.link.NodeIdClaim;
import io.coordination.spring.internal.lock.JdbcLockRuntime;
import io.coordination.spring.internal.lock.JdbcWakeUps;
import io.coordination.spring.internal.lock.LockConnections;
import io.coordination.spring.internal.properties.ConditionalOnSetting;
import io.coordination.spring.internal.store.BeanStoreProvider;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.spring.internal.store.LocalStoreProvider;
import io.coordination.spring.internal.store.TableInitializerBean;
import io.coordination.store.StoreProvider;
import io.coordination.time.TimeSource;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.dependency.DatabaseInitializationDependencyConfigurer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;

/** Auto-configuration for locks and instance registration in a database. Enabled by {@code coordination.store=jdbc}, or by {@code auto}. */
@AutoConfiguration(
        before = CoordinationAutoConfiguration.class,
        after = CoordinationPeersAutoConfiguration.class,
        afterName = {
            BootAutoConfigurationNames.DATA_SOURCE_3,
            BootAutoConfigurationNames.DATA_SOURCE_4,
            BootAutoConfigurationNames.R2DBC_3,
            BootAutoConfigurationNames.R2DBC_4
        })
@ConditionalOnSetting(
        name = "coordination.store",
        havingValue = {"jdbc", "auto"},
        matchIfMissing = true)
@ConditionalOnClass({DataSource.class, JdbcTemplate.class, DependsOnDatabaseInitialization.class})
@Conditional(JdbcLocksAutoConfiguration.OnDatabaseCondition.class)
@ConditionalOnMissingBean({LeaseStore.class, DistributedLockManager.class, StoreProvider.class})
@Import({CommonConfiguration.class, DataSources.class, DatabaseInitializationDependencyConfigurer.class})
public final class JdbcLocksAutoConfiguration {

    /** Matches if the application has a database, through JDBC or R2DBC. */
    static final class OnDatabaseCondition extends AnyNestedCondition {

        OnDatabaseCondition() {
            super(ConfigurationPhase.REGISTER_BEAN);
        }

        @ConditionalOnBean(DataSource.class)
        static final class Jdbc {}

        @ConditionalOnBean(type = "io.r2dbc.spi.ConnectionFactory")
        @ConditionalOnClass(name = "org.springframework.boot.r2dbc.OptionsCapableConnectionFactory")
        static final class R2dbc {}
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(DataSourceScriptDatabaseInitializer.class)
    static class LockTableBean {

        @Bean
        @ConditionalOnMissingBean(name = DataSources.LOCK_TABLE_BEAN)
        TableInitializerBean coordinationLockTableInitializer(DataSources databases) {
            return new TableInitializerBean(databases, Feature.LOCK, databases.lockDataSource());
        }
    }

    @Bean(BeanStoreProvider.BEAN_NAME)
    StoreProvider coordinationStoreProvider(
            DataSources databases, ConfigurableListableBeanFactory beans, TimeSource time) {
        databases.warnIfStoreIsPrivate();
        if (databases.selectsLocalStore()) {
            return new LocalStoreProvider(
                    new LocalLeaseStore(time), new LocalJobStore(JobsAutoConfiguration.TIME_SOURCE));
        }
        return new BeanStoreProvider<>(
                "jdbc",
                "table " + databases.jdbc.lockTable(),
                beans,
                JdbcWakeUps.class,
                JdbcRegistry.class,
                links -> {
                    beans.getBean(JdbcWakeUps.class).useDiscoveredLinks(links);
                    beans.getBean(JdbcLockRuntime.class).subscription.keep();
                },
                () -> createJobStore(databases, beans.getBean(LockConnections.class)));
    }

    private static JobStore createJobStore(DataSources databases, LockConnections connections) {
        databases.createTables(Feature.JOB, databases.lockDataSource());
        TableInitializer initializer = databases.initializer(databases.lockDataSource());
        JdbcJobStore store = new JdbcJobStore(
                connections.dataSource(),
                new JobTable(databases.jdbc.jobTable(), databases.application),
                DataSources.DATABASE_TIMEOUT);
        initializer.require(databases.tables(Feature.JOB), store::checkWritePrivileges);
        return store;
    }

    @Bean(destroyMethod = "close")
    @DependsOnDatabaseInitialization
    LockConnections coordinationLockConnections(DataSources databases, BeanFactory beans) {
        if (!beans.containsBean(DataSources.LOCK_TABLE_BEAN)) {
            databases.createTables(Feature.LOCK, databases.lockDataSource());
        }
        return LockConnections.of(databases);
    }

    @Bean(destroyMethod = "close")
    JdbcWakeUps coordinationJdbcWakeUps(
            DataSources databases,
            LockConnections connections,
            ListableBeanFactory beans,
            LocalInstance instance,
            ObjectProvider<Channel> channel) {
        // Discovered links are not sufficient, because they may not include every instance that shares the locks
        Channel links =
                beans.getBeanNamesForType(Discovery.class, false, false).length > 0 ? null : channel.getIfAvailable();
        return JdbcWakeUps.of(links, databases, connections, instance.id());
    }

    @Bean
    @Lazy
    @DependsOnDatabaseInitialization
    JdbcLeaseStore coordinationJdbcLeaseStore(
            DataSources databases,
            LockConnections connections,
            JdbcWakeUps wakeUps,
            ObjectProvider<FenceRuntime> fences,
            ObjectProvider<NodeIdClaim> claims) {
        LockTable table = databases.lockTable();
        FenceRuntime fencing = fences.getIfAvailable();
        JdbcLeaseStore store = new JdbcLeaseStore(
                connections.dataSource(),
                table,
                DataSources.DATABASE_TIMEOUT,
                wakeUps.shared(),
                fencing == null ? new GrantRaiser() : fencing.grants);
        TableInitializer initializer = databases.initializer(databases.lockDataSource());
        claims.ifAvailable(claim -> claim.failure().ifPresent(initializer::onFailure));
        // The lease store that wraps this one reports an outage
        initializer
                .require(databases.tables(Feature.LOCK), () -> {
                    store.check();
                    // Locks from code would otherwise find an outdated table of fences only at their first use
                    if (fencing != null && databases.applicationDataSource() == null) {
                        Database.of(connections.dataSource(), DataSources.DATABASE_TIMEOUT, Database.Explainer.NONE)
                                .run(databases.tables(Feature.FENCE)::requireAddedColumns);
                    }
                })
                .ifPresent(failure -> LoggerFactory.getLogger(JdbcLocksAutoConfiguration.class)
                        .debug("The lock table could not be checked", failure));
        return store;
    }

    @Bean(destroyMethod = "close")
    @Lazy
    FreeLockPolling coordinationFreeLockPolling(JdbcLeaseStore store, JdbcWakeUps wakeUps, LocalInstance instance) {
        return new FreeLockPolling(
                store,
                awaited -> store.availableTo(instance.id(), awaited),
                wakeUps.shared(),
                "coordination-free-locks",
                instance.time(),
                instance.scheduler());
    }

    @Bean
    @ConditionalOnMissingBean(Channel.class)
    @ConditionalOnSetting(name = "coordination.peers.enabled", matchIfMissing = true)
    JdbcRegistry coordinationRegistry(
            DataSources databases,
            LockConnections connections,
            CoordinationProperties properties,
            Environment environment) {
        return new JdbcRegistry(
                connections.dataSource(),
                databases.lockTable(),
                ClusterName.of(properties, environment),
                DataSources.DATABASE_TIMEOUT);
    }

    @Bean
    @Lazy
    @DependsOn("coordinationJdbcLeaseStore")
    @ConditionalOnMissingBean(Channel.class)
    @ConditionalOnSetting(name = "coordination.peers.enabled", matchIfMissing = true)
    Mailbox coordinationMailbox(
            DataSources databases,
            LockConnections connections,
            JdbcWakeUps wakeUps,
            ConfigurableApplicationContext context) {
        MailboxTable table = new MailboxTable(databases.jdbc.mailboxTable());
        Runnable createTable = () -> databases.createTables(Feature.MAILBOX, databases.lockDataSource());
        PostgresWakeUps postgres = wakeUps.postgres();
        if (postgres != null) {
            return postgres.mailbox(table, createTable);
        }
        if (wakeUps.mayBePostgres()) {
            return FallbackMailbox.withoutListening(
                    connections.dataSource(), table, DataSources.DATABASE_TIMEOUT, createTable);
        }
        createTable.run();
        // Links that open later are better off without the table than not at all
        if (!context.isRunning()) {
            databases.requireTables(Feature.MAILBOX, databases.lockDataSource());
        }
        return new TableMailbox(connections.dataSource(), table, DataSources.DATABASE_TIMEOUT);
    }

    @Bean
    @Nullable
    JdbcLockRuntime coordinationJdbcLockRuntime(
            DataSources databases,
            LockConnections connections,
            ObjectProvider<JdbcLeaseStore> store,
            JdbcWakeUps wakeUps,
            ObjectProvider<DistributedLockManager> locks,
            LocalInstance instance) {
        return databases.selectsLocalStore()
                ? null
                : new JdbcLockRuntime(connections, store.getObject(), wakeUps, locks, instance);
    }
}
