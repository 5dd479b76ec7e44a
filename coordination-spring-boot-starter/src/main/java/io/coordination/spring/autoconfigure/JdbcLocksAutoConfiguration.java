package io.coordination.spring.autoconfigure;

import io.coordination.channel.Channel;
import io.coordination.discovery.Discovery;
import io.coordination.discovery.Mailbox;
import io.coordination.jdbc.FallbackMailbox;
import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.jdbc.JdbcRegistry;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.MailboxTable;
import io.coordination.jdbc.PostgresWakeUps;
import io.coordination.jdbc.TableMailbox;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.PolledLeaseStore;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.spring.autoconfigure.internal.instance.ClusterName;
import io.coordination.spring.autoconfigure.internal.instance.LocalInstance;
import io.coordination.spring.autoconfigure.internal.instance.NodeIdClaim;
import io.coordination.spring.autoconfigure.internal.startup.BootAutoConfigurationNames;
import io.coordination.spring.autoconfigure.internal.startup.ConditionalOnSetting;
import io.coordination.spring.autoconfigure.internal.store.DataSources;
import io.coordination.spring.autoconfigure.internal.store.JdbcWakeUps;
import io.coordination.spring.autoconfigure.internal.store.LockConnections;
import io.coordination.spring.autoconfigure.internal.store.LockTableSweeper;
import io.coordination.spring.autoconfigure.internal.store.PoolAddress;
import io.coordination.spring.autoconfigure.internal.store.TableInitializer;
import io.coordination.spring.autoconfigure.internal.store.TableInitializerBean;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.dependency.DatabaseInitializationDependencyConfigurer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/** Auto-configuration for locks and instance registration in a database. Enabled by {@code coordination.store=jdbc}. */
@AutoConfiguration(
        before = CoordinationAutoConfiguration.class,
        after = CoordinationPeersAutoConfiguration.class,
        afterName = {
            BootAutoConfigurationNames.DATA_SOURCE_3,
            BootAutoConfigurationNames.DATA_SOURCE_4,
            BootAutoConfigurationNames.R2DBC_3,
            BootAutoConfigurationNames.R2DBC_4
        })
@ConditionalOnSetting(name = "coordination.store", havingValue = "jdbc")
@ConditionalOnClass({DataSource.class, JdbcTemplate.class, DependsOnDatabaseInitialization.class})
@Conditional(JdbcLocksAutoConfiguration.OnDatabaseCondition.class)
@ConditionalOnMissingBean({LeaseStore.class, DistributedLockManager.class})
@Import({CommonConfiguration.class, DataSources.class, DatabaseInitializationDependencyConfigurer.class})
public final class JdbcLocksAutoConfiguration {

    private static final Logger log = LoggerFactory.getLogger(JdbcLocksAutoConfiguration.class);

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
            return new TableInitializerBean(databases.lockTableInitializer());
        }
    }

    @Bean
    StoreDescription coordinationStoreDescription(DataSources databases) {
        return new StoreDescription("jdbc", "table " + databases.jdbc.lockTable());
    }

    @Bean(destroyMethod = "close")
    @DependsOnDatabaseInitialization
    LockConnections coordinationLockConnections(DataSources databases) {
        databases.createLockTable();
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
    @DependsOnDatabaseInitialization
    JdbcLeaseStore coordinationJdbcLeaseStore(
            DataSources databases,
            LockConnections connections,
            JdbcWakeUps wakeUps,
            ObjectProvider<NodeIdClaim> claims) {
        LockTable table = databases.lockTable();
        JdbcLeaseStore store =
                new JdbcLeaseStore(connections.statements(), table, DataSources.DATABASE_TIMEOUT, wakeUps.shared());
        Optional<RuntimeException> outage = claims.stream()
                .flatMap(claim -> claim.failure().stream())
                .filter(TableInitializer::isConnectionFailure)
                .findAny();
        if (outage.isPresent()) {
            warnAboutOutage(NestedExceptionUtils.getMostSpecificCause(outage.get()));
            return store;
        }
        boolean isCreationDeferred = databases.lockTableInitializer().isDeferred();
        try {
            store.check();
            String warning = store.warning();
            if (warning != null) {
                log.warn(warning);
            }
        } catch (IllegalStateException missing) {
            if (isCreationDeferred) {
                log.warn("Locks cannot be granted yet: {}", missing.getMessage());
            } else {
                throw new InvalidConfigurationPropertyValueException(
                        "coordination.jdbc.lock-table", table.name(), String.valueOf(missing.getMessage()));
            }
        } catch (SQLException | DataAccessException unavailable) {
            warnAboutOutage(unavailable);
        }
        return store;
    }

    private static void warnAboutOutage(Throwable failure) {
        log.warn("The database does not respond, and no lock is granted until it does: {}", failure.toString());
    }

    @Bean(destroyMethod = "close")
    PolledLeaseStore coordinationPolledLeaseStore(JdbcLeaseStore store, JdbcWakeUps wakeUps, LocalInstance instance) {
        return new PolledLeaseStore(
                store, store::free, wakeUps.shared(), "coordination-free-locks", instance.time(), instance.scheduler());
    }

    @Bean(destroyMethod = "close")
    ThreadedLeaseStore coordinationLeaseStore(PolledLeaseStore store, LocalInstance instance) {
        return new ThreadedLeaseStore(
                store, "coordination-jdbc", DataSources.DATABASE_TIMEOUT, instance.time(), instance.scheduler());
    }

    /** Removes old rows, because many applications lock keys that are never used again. */
    @Bean(destroyMethod = "close")
    @Lazy(false)
    LockTableSweeper coordinationLockTableSweeper(JdbcLeaseStore store, LocalInstance instance) {
        return new LockTableSweeper(store, instance);
    }

    @Bean
    @ConditionalOnMissingBean(Channel.class)
    @ConditionalOnSetting(name = "coordination.peers.enabled", matchIfMissing = true)
    JdbcRegistry coordinationRegistry(
            DataSources databases,
            LockConnections connections,
            CoordinationProperties properties,
            Environment environment) {
        if (!PoolAddress.isEmbedded(PoolAddress.readConnectionSettings(databases.lockDataSource()))) {
            ClusterName.warnIfMissing(properties, environment);
        }
        return new JdbcRegistry(
                connections.statements(),
                databases.lockTable(),
                ClusterName.of(properties, environment),
                DataSources.DATABASE_TIMEOUT);
    }

    @Bean
    @ConditionalOnMissingBean(Channel.class)
    @ConditionalOnSetting(name = "coordination.peers.enabled", matchIfMissing = true)
    NodeIdClaim coordinationNodeIdClaim(@Qualifier("coordinationRegistry") JdbcRegistry registry) {
        return new NodeIdClaim(registry, registry);
    }

    @Bean
    @DependsOn("coordinationJdbcLeaseStore")
    @ConditionalOnMissingBean(Channel.class)
    @ConditionalOnSetting(name = "coordination.peers.enabled", matchIfMissing = true)
    Mailbox coordinationMailbox(DataSources databases, LockConnections connections, JdbcWakeUps wakeUps) {
        MailboxTable table = new MailboxTable(databases.jdbc.mailboxTable());
        PostgresWakeUps postgres = wakeUps.postgres();
        if (postgres != null) {
            return postgres.mailbox(table, databases::createMailboxTable);
        }
        if (wakeUps.mayBePostgres()) {
            return FallbackMailbox.withoutListening(
                    connections.statements(), table, DataSources.DATABASE_TIMEOUT, databases::createMailboxTable);
        }
        databases.createMailboxTable();
        return new TableMailbox(connections.statements(), table, DataSources.DATABASE_TIMEOUT);
    }
}
