package io.coordination.spring.autoconfigure;

import io.coordination.election.InstanceCoordinator;
import io.coordination.jdbc.JdbcJournal;
import io.coordination.jdbc.JournalTable;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.journal.DurableOperations;
import io.coordination.journal.Journal;
import io.coordination.journal.JournalContext;
import io.coordination.journal.ValueCodec;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationObserver;
import io.coordination.runtime.LogText;
import io.coordination.runtime.Workers;
import io.coordination.spring.autoconfigure.internal.startup.BootAutoConfigurationNames;
import io.coordination.spring.autoconfigure.internal.startup.ConditionalOnJson;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.operation.AbandonedOperations;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.spring.internal.store.MissingDataSourceAnalyzer;
import io.coordination.spring.internal.store.SingleDataSourceCondition;
import io.coordination.spring.message.JsonLibrary;
import io.coordination.spring.method.OperationTransactionAdvisor;
import io.coordination.work.internal.WorkContext;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * Auto-configuration for durable operations. It creates no table and keeps no connection unless the application has
 * such operations.
 */
@AutoConfiguration(
        afterName = {
            BootAutoConfigurationNames.DATA_SOURCE_3, BootAutoConfigurationNames.DATA_SOURCE_4,
            BootAutoConfigurationNames.TRANSACTION_3, BootAutoConfigurationNames.TRANSACTION_4
        })
@Import(CommonConfiguration.class)
public final class DurableOperationsAutoConfiguration {

    private static final Logger log = LoggerFactory.getLogger(DurableOperationsAutoConfiguration.class);

    /** The lock manager depends on this bean, so this bean resolves its own dependencies lazily. */
    @Bean
    @ConditionalOnMissingBean
    DurableOperations coordinationDurableOperations(
            CoordinationProperties properties,
            LocalInstance instance,
            ObjectProvider<Journal> journal,
            ObjectProvider<ValueCodec> codec,
            ObjectProvider<AtomicOperationExecutor> executor,
            ObjectProvider<DistributedLockManager> locks,
            ObjectProvider<OperationObserver> observers,
            ObjectProvider<InstanceCoordinator> coordinators,
            WorkContext workContext,
            Environment environment) {
        return new DurableOperations(new JournalContext(
                properties.operations().durable().settings(),
                requireLazily(
                        journal,
                        "The application must have a database for the journal of durable operations."
                                + " Add spring-boot-starter-jdbc and set spring.datasource.url."
                                + " If there are several DataSource beans, mark one as @Primary."
                                + MissingDataSourceAnalyzer.R2DBC_HINT),
                requireLazily(
                        codec,
                        "The application must have Jackson to serialize the arguments of durable operations. "
                                + JsonLibrary.MISSING_DEPENDENCY_HINT),
                SingletonSupplier.of(executor::getObject)::obtain,
                SingletonSupplier.of(locks::getObject)::obtain,
                SingletonSupplier.of(() -> observers.orderedStream().toList())::obtain,
                CommonConfiguration.createVirtualThreadExecutor("coordination-recovery-", environment)
                        .orElseGet(() -> Workers.onDemand("coordination-recovery")),
                instance.time(),
                instance.scheduler(),
                workContext,
                lock -> isLeaderLock(lock, coordinators)));
    }

    private static boolean isLeaderLock(Resource lock, ObjectProvider<InstanceCoordinator> coordinators) {
        return lock.name().equals("leader")
                && coordinators.stream()
                        .flatMap(coordinator -> coordinator.groups().stream())
                        .anyMatch(group -> group.group().equals(lock.key()));
    }

    private static <T> Supplier<T> requireLazily(ObjectProvider<T> provider, String errorMessage) {
        return SingletonSupplier.of(() -> provider.getIfAvailable(() -> {
            throw new IllegalStateException(errorMessage);
        }))::obtain;
    }

    @Bean
    @Lazy
    @ConditionalOnJson({JsonLibrary.JACKSON_3, JsonLibrary.JACKSON_2})
    @ConditionalOnMissingBean
    ValueCodec coordinationValueCodec(ApplicationContext context) {
        return JsonLibrary.of(context.getClassLoader()).valueCodec(context);
    }

    @Bean
    @ConditionalOnClass(name = "org.springframework.transaction.TransactionExecution")
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static OperationTransactionAdvisor coordinationOperationTransactionAdvisor(
            ObjectProvider<DurableOperations> operations) {
        return new OperationTransactionAdvisor(SingletonSupplier.of(operations::getObject)::obtain);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({DataSource.class, JdbcTemplate.class, DataSourceScriptDatabaseInitializer.class})
    @Conditional(SingleDataSourceCondition.class)
    @Import(DataSources.class)
    static class Database {

        @Bean
        AbandonedOperations coordinationAbandonedOperations(
                DataSources databases,
                CoordinationProperties properties,
                LocalInstance instance,
                ApplicationContext context) {
            String table = properties.operations().durable().table();
            UsedBeans used = UsedBeans.of(context);
            return new AbandonedOperations(
                    () -> JdbcJournal.findAbandoned(
                            databases.forApplication(), new JournalTable(table, databases.application)),
                    () -> used.findAll(DurableOperations.class).stream().anyMatch(DurableOperations::isInUse),
                    instance.time(),
                    instance.scheduler());
        }

        @Bean
        @Lazy
        @ConditionalOnMissingBean(Journal.class)
        @DependsOnDatabaseInitialization
        Journal coordinationJournal(
                DataSources databases,
                ObjectProvider<PlatformTransactionManager> transactions,
                CoordinationProperties properties,
                LocalInstance instance) {
            DurableOperationProperties durable = properties.operations().durable();
            databases.createTables(Feature.OPERATION, databases.forApplication());
            JdbcJournal journal = new JdbcJournal(
                    databases.shared(databases.forApplication()),
                    transactions.getIfUnique(),
                    new JournalTable(durable.table(), databases.application),
                    instance.nodeId(),
                    durable.settings());
            try {
                databases
                        .initializer(databases.forApplication())
                        .require(databases.tables(Feature.OPERATION), journal::check)
                        .ifPresent(failure -> log.warn(
                                "The database is unavailable, so durable operations cannot begin for now: {}",
                                LogText.describe(failure)));
            } catch (InvalidConfigurationPropertyValueException unusable) {
                journal.close();
                throw unusable;
            }
            return journal;
        }
    }
}
