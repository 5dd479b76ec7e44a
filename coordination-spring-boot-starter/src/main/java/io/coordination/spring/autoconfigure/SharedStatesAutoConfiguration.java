package io.coordination.spring.autoconfigure;

import io.coordination.jdbc.JdbcStateStore;
import io.coordination.redis.RedisStateStore;
import io.coordination.spring.autoconfigure.TableInitializer.Table;
import io.coordination.state.SharedStateStore;
import io.coordination.state.SharedStates;
import io.coordination.state.StateManagers;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.ClassUtils;

/** Shared states: in Redis if locks are there, else in a database, if there is one. */
@AutoConfiguration(
        after = {CoordinationStateAutoConfiguration.class, RedisLocksAutoConfiguration.class},
        afterName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
public final class SharedStatesAutoConfiguration {

    @Configuration(proxyBeanMethods = false)
    @Order(1)
    @ConditionalOnProperty(name = "coordination.store", havingValue = "redis")
    @ConditionalOnClass(RedisConnectionFactory.class)
    @ConditionalOnBean(RedisConnectionFactory.class)
    @Import(RedisConnections.class)
    static class InRedis {

        @Bean
        @ConditionalOnMissingBean(SharedStateStore.class)
        SharedStateStore coordinationStateStore(
                RedisConnections redis,
                CoordinationProperties properties,
                Environment environment,
                ListableBeanFactory beans) {
            RedisStateStore store = new RedisStateStore(redis.factory(), redis.prefix);
            return ClassUtils.isPresent("org.springframework.jdbc.core.JdbcTemplate", InRedis.class.getClassLoader())
                    ? new RedisOrJdbcStateStore(store, new DataSources(properties, environment, beans))
                    : store;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Order(2)
    @ConditionalOnClass({DataSource.class, JdbcTemplate.class, DataSourceScriptDatabaseInitializer.class})
    @Conditional(OneDataSource.class)
    @ConditionalOnMissingBean(SharedStateStore.class)
    @Import(DataSources.class)
    static class InDatabase {

        @Bean
        TableInitializer coordinationStateTableInitializer(DataSources databases) {
            return new TableInitializer(Table.STATE, databases.jdbc, databases.ofStates());
        }

        @Bean
        @DependsOnDatabaseInitialization
        JdbcStateStore coordinationStateStore(
                @Qualifier("coordinationStateTableInitializer") TableInitializer table, DataSources databases) {
            return databases.stateStore(table.dataSource());
        }
    }

    @Bean
    @ConditionalOnBean({SharedStateStore.class, StateManagers.class})
    @ConditionalOnMissingBean
    SharedStates coordinationSharedStates(StateManagers managers, SharedStateStore store) {
        return new SharedStates(managers, store);
    }
}
