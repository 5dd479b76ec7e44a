package io.coordination.spring.autoconfigure;

import io.coordination.jdbc.EndedTransactions;
import io.coordination.jdbc.FenceTable;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.spring.autoconfigure.TableInitializer.Table;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Auto-configuration for the JDBC fencing guard, and for the listener that tracks completed transactions. */
@AutoConfiguration(afterName = {BootAutoConfigurationNames.DATA_SOURCE_3, BootAutoConfigurationNames.DATA_SOURCE_4})
@ConditionalOnClass({
    DataSource.class,
    JdbcTemplate.class,
    TransactionSynchronizationManager.class,
    DataSourceScriptDatabaseInitializer.class
})
@EnableConfigurationProperties(CoordinationProperties.class)
@Import(DataSources.class)
public final class JdbcFencingAutoConfiguration {

    /**
     * Adds {@link EndedTransactions} to every transaction manager. Spring Boot adds listeners only to the transaction
     * managers that it auto-configures.
     */
    static final class EndedTransactionsRegistrar implements BeanPostProcessor {

        private final EndedTransactions listener = new EndedTransactions();

        @Override
        public Object postProcessAfterInitialization(Object bean, String beanName) {
            if (bean instanceof ConfigurableTransactionManager transactionManager) {
                transactionManager.addListener(listener);
            }
            return bean;
        }
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static EndedTransactionsRegistrar coordinationEndedTransactionsRegistrar() {
        return new EndedTransactionsRegistrar();
    }

    @Bean
    @Conditional(SingleDataSourceCondition.class)
    @ConditionalOnMissingBean(name = "coordinationFenceTableInitializer")
    TableInitializerBean coordinationFenceTableInitializer(DataSources databases) {
        return new TableInitializerBean(databases.tableInitializer(Table.FENCE, databases.lockDataSource()));
    }

    @Bean
    @Conditional(SingleDataSourceCondition.class)
    @ConditionalOnMissingBean
    @DependsOnDatabaseInitialization
    JdbcFencingGuard coordinationJdbcFencingGuard(DataSources databases) {
        FenceTable table = new FenceTable(databases.jdbc.fenceTable(), databases.application);
        return new JdbcFencingGuard(databases.forTransactions(Table.FENCE), table);
    }
}
