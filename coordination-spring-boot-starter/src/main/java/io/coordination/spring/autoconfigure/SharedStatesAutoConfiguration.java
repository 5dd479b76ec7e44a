package io.coordination.spring.autoconfigure;

import io.coordination.jdbc.JdbcStateStore;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.spring.autoconfigure.internal.startup.BootAutoConfigurationNames;
import io.coordination.spring.internal.state.StateDataSources;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.spring.internal.store.SingleDataSourceCondition;
import io.coordination.spring.internal.store.TableInitializerBean;
import io.coordination.spring.internal.timer.StateTimersFactory;
import io.coordination.state.SharedStateStore;
import io.coordination.state.SharedStates;
import io.coordination.state.StateManagers;
import io.coordination.store.StoreProvider;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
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
            return new TableInitializerBean(dataSources, Feature.STATE, new StateDataSources(dataSources).select());
        }

        @Bean
        @DependsOnDatabaseInitialization
        JdbcStateStore coordinationStateStore(
                @Qualifier("coordinationStateTableInitializer") TableInitializerBean table, DataSources dataSources) {
            table.onFirstUse(table.target());
            return new StateDataSources(dataSources).createStore(table.target());
        }
    }

    /** Null if there is no database, and the store of the locks has no states. */
    @Bean
    @ConditionalOnBean(StateManagers.class)
    @Conditional(OnStateStoreCondition.class)
    @ConditionalOnMissingBean
    @Nullable
    SharedStates coordinationSharedStates(
            StateManagers managers,
            ObjectProvider<StoreProvider> providers,
            ObjectProvider<SharedStateStore> stores,
            ListableBeanFactory beans) {
        SharedStateStore store = Optional.ofNullable(providers.getIfAvailable())
                .flatMap(StoreProvider::states)
                .orElseGet(stores::getIfAvailable);
        return store == null ? null : new SharedStates(managers, store, new StateTimersFactory(beans, store));
    }

    static final class OnStateStoreCondition extends AnyNestedCondition {
        OnStateStoreCondition() {
            super(ConfigurationPhase.REGISTER_BEAN);
        }

        @ConditionalOnBean(SharedStateStore.class)
        static final class OwnBean {}

        @ConditionalOnBean(StoreProvider.class)
        static final class Provider {}
    }
}
