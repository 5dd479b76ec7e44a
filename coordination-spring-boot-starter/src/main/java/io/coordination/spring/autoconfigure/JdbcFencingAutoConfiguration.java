package io.coordination.spring.autoconfigure;

import io.coordination.jdbc.FenceTable;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.jdbc.internal.fence.FenceDatabase;
import io.coordination.jdbc.internal.fence.FenceWaits;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.spring.autoconfigure.internal.startup.BootAutoConfigurationNames;
import io.coordination.spring.internal.fence.FenceRuntime;
import io.coordination.spring.internal.fence.RequestLeases;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.lock.ThreadBoundTransaction;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.spring.internal.store.SingleDataSourceCondition;
import io.coordination.spring.internal.store.TableInitializerBean;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.dependency.DatabaseInitializationDependencyConfigurer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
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
@Import({CommonConfiguration.class, DataSources.class, DatabaseInitializationDependencyConfigurer.class})
public final class JdbcFencingAutoConfiguration {

    @Bean
    @Conditional(SingleDataSourceCondition.class)
    @ConditionalOnMissingBean(name = "coordinationFenceTableInitializer")
    TableInitializerBean coordinationFenceTableInitializer(DataSources databases) {
        return new TableInitializerBean(databases, Feature.FENCE, databases.lockDataSource());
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
            CoordinationProperties properties,
            LocalInstance instance) {
        // The guard waits for the initialization of its table
        guard.forEach(initialized -> {});
        FenceTable table = new FenceTable(databases.jdbc.fenceTable(), databases.application);
        return new FenceDatabase(
                dataSource.getIfUnique(),
                databases.jdbc.dataSource() == null ? null : databases.lockDataSource(),
                table,
                waits,
                properties.locks().detectCaughtDeadlocks(),
                databases.ownConnections,
                instance.time(),
                instance.maintenance());
    }

    @Bean
    FenceRuntime coordinationFenceRuntime(
            ObjectProvider<FenceDatabase> database, ListableBeanFactory beans, CoordinationProperties properties) {
        return new FenceRuntime(
                database::getObject,
                beans,
                new ThreadBoundTransaction()::adoptSecondHandle,
                properties.locks().fenced());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class Servlet {

        @Bean
        RequestLeases coordinationRequestLeases(ObjectProvider<FenceRuntime> fences) {
            return new RequestLeases(SingletonSupplier.of(fences::getObject)::obtain);
        }
    }
}
