package io.coordination.spring.autoconfigure;

import io.coordination.jdbc.FenceTable;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.jdbc.internal.fence.FenceDatabase;
import io.coordination.jdbc.internal.fence.FenceWaits;
import io.coordination.jdbc.internal.fence.GrantRaiser;
import io.coordination.jdbc.internal.fence.TokenRaiser;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.spring.autoconfigure.internal.startup.BootAutoConfigurationNames;
import io.coordination.spring.internal.fence.JdbcMethodFencing;
import io.coordination.spring.internal.fence.RequestLeases;
import io.coordination.spring.internal.fence.TransactionFences;
import io.coordination.spring.internal.lifecycle.CoordinationLifecycle;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.lock.ThreadBoundTransaction;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.spring.internal.store.SingleDataSourceCondition;
import io.coordination.spring.internal.store.TableInitializerBean;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.dependency.DatabaseInitializationDependencyConfigurer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/** Auto-configuration for fenced locks and the JDBC fencing guard. */
@AutoConfiguration(afterName = {BootAutoConfigurationNames.DATA_SOURCE_3, BootAutoConfigurationNames.DATA_SOURCE_4})
@ConditionalOnClass({
    DataSource.class,
    JdbcTemplate.class,
    TransactionSynchronizationManager.class,
    DataSourceScriptDatabaseInitializer.class
})
@EnableConfigurationProperties(CoordinationProperties.class)
@Import({CommonConfiguration.class, DataSources.class, DatabaseInitializationDependencyConfigurer.class})
public final class JdbcFencingAutoConfiguration {

    @Bean
    @Conditional(SingleDataSourceCondition.class)
    @ConditionalOnMissingBean(name = "coordinationFenceTableInitializer")
    TableInitializerBean coordinationFenceTableInitializer(DataSources databases) {
        return new TableInitializerBean(databases, Feature.FENCE, databases.lockDataSource());
    }

    /** Closes the connections of all features when the context stops, as a checkpoint requires. */
    @Bean
    CoordinationLifecycle coordinationOwnConnectionsLifecycle(DataSources databases, ApplicationContext context) {
        return new CoordinationLifecycle(Phases.SOCKETS - 1, context)
                .ignoreTestPauses()
                .onEveryStart(databases.ownConnections::resume)
                .onPause(() -> {
                    databases.ownConnections.suspend();
                    return CompletableFuture.completedFuture(true);
                });
    }

    @Bean
    FenceWaits coordinationFenceWaits() {
        return new FenceWaits();
    }

    @Bean
    @Conditional(SingleDataSourceCondition.class)
    @ConditionalOnMissingBean
    @DependsOnDatabaseInitialization
    JdbcFencingGuard coordinationJdbcFencingGuard(DataSources databases, FenceWaits waits) {
        FenceTable table = new FenceTable(databases.jdbc.fenceTable(), databases.application);
        return new JdbcFencingGuard(databases.forTransactions(Feature.FENCE), table, waits);
    }

    /** Lazy, so that an application without fenced locks has neither its connection nor its timer. */
    @Bean
    @Lazy
    FenceDatabase coordinationFenceDatabase(
            DataSources databases,
            ObjectProvider<DataSource> dataSource,
            ObjectProvider<JdbcFencingGuard> guard,
            FenceWaits waits,
            LocalInstance instance) {
        // The guard waits for the initialization of its table
        guard.forEach(initialized -> {});
        FenceTable table = new FenceTable(databases.jdbc.fenceTable(), databases.application);
        return new FenceDatabase(
                dataSource.getIfUnique(),
                databases.jdbc.dataSource() == null ? null : databases.lockDataSource(),
                table,
                waits,
                databases.ownConnections,
                instance.time(),
                instance.scheduler());
    }

    @Bean
    GrantRaiser coordinationGrantRaiser() {
        return new GrantRaiser();
    }

    @Bean
    TransactionFences coordinationTransactionFences(
            ObjectProvider<FenceDatabase> database, GrantRaiser grants, CoordinationProperties properties) {
        return new TransactionFences(
                () -> new TokenRaiser(database.getObject(), grants),
                new ThreadBoundTransaction()::adoptSecondHandle,
                properties.locks().fenced());
    }

    @Bean
    JdbcMethodFencing coordinationMethodFencing(TransactionFences fences, ListableBeanFactory beans) {
        return new JdbcMethodFencing(fences, beans);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class Servlet {

        @Bean
        RequestLeases coordinationRequestLeases(ObjectProvider<TransactionFences> fences) {
            return new RequestLeases(SingletonSupplier.of(fences::getObject)::obtain);
        }
    }
}
