package io.coordination.spring.autoconfigure;

import io.coordination.jdbc.JdbcStateStore;
import io.coordination.spring.autoconfigure.internal.startup.BootAutoConfigurationNames;
import io.coordination.spring.autoconfigure.internal.store.DataSources;
import io.coordination.spring.autoconfigure.internal.store.SingleDataSourceCondition;
import io.coordination.spring.autoconfigure.internal.store.TableInitializer.Table;
import io.coordination.spring.autoconfigure.internal.store.TableInitializerBean;
import io.coordination.state.SharedStateStore;
import io.coordination.state.SharedStates;
import io.coordination.state.StateManagers;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Auto-configuration for shared states. They are stored in a database if one is available and the lock store does not
 * provide a state store.
 */
@AutoConfiguration(
        after = {CoordinationStateAutoConfiguration.class, RedisLocksAutoConfiguration.class},
        afterName = {BootAutoConfigurationNames.DATA_SOURCE_3, BootAutoConfigurationNames.DATA_SOURCE_4})
public final class SharedStatesAutoConfiguration {

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({DataSource.class, JdbcTemplate.class, DataSourceScriptDatabaseInitializer.class})
    @Conditional(SingleDataSourceCondition.class)
    @ConditionalOnMissingBean(SharedStateStore.class)
    @Import(DataSources.class)
    static class InDatabase {

        @Bean
        TableInitializerBean coordinationStateTableInitializer(DataSources dataSources) {
            return new TableInitializerBean(dataSources.tableInitializer(Table.STATE, dataSources.forStates()));
        }

        @Bean
        @DependsOnDatabaseInitialization
        JdbcStateStore coordinationStateStore(
                @Qualifier("coordinationStateTableInitializer") TableInitializerBean table, DataSources dataSources) {
            return dataSources.stateStore(table.initializer().dataSource());
        }
    }

    @Bean
    @ConditionalOnBean({SharedStateStore.class, StateManagers.class})
    @ConditionalOnMissingBean
    SharedStates coordinationSharedStates(StateManagers managers, SharedStateStore store) {
        return new SharedStates(managers, store);
    }
}
