package io.coordination.spring.autoconfigure;

import io.coordination.causal.Inbox;
import io.coordination.jdbc.InboxTable;
import io.coordination.jdbc.JdbcInbox;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.spring.autoconfigure.internal.startup.BootAutoConfigurationNames;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.spring.internal.store.SingleDataSourceCondition;
import io.coordination.spring.internal.store.TableInitializerBean;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * Auto-configuration for the JDBC inbox, which ensures that messages are handled once per node id, even across
 * restarts.
 */
@AutoConfiguration(
        afterName = {
            BootAutoConfigurationNames.DATA_SOURCE_3, BootAutoConfigurationNames.DATA_SOURCE_4,
            BootAutoConfigurationNames.TRANSACTION_3, BootAutoConfigurationNames.TRANSACTION_4
        })
@ConditionalOnClass({
    DataSource.class,
    JdbcTemplate.class,
    PlatformTransactionManager.class,
    DataSourceScriptDatabaseInitializer.class
})
@Conditional(SingleDataSourceCondition.class)
@ConditionalOnSingleCandidate(PlatformTransactionManager.class)
@ConditionalOnMissingBean(Inbox.class)
@Import({CommonConfiguration.class, DataSources.class})
public final class JdbcInboxAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean(name = "coordinationInboxTableInitializer")
    TableInitializerBean coordinationInboxTableInitializer(DataSources databases) {
        return new TableInitializerBean(databases, Feature.INBOX, databases.lockDataSource());
    }

    @Bean
    @DependsOnDatabaseInitialization
    JdbcInbox coordinationJdbcInbox(
            DataSources databases,
            @Qualifier("coordinationInboxTableInitializer") ObjectProvider<TableInitializerBean> initializer,
            PlatformTransactionManager transactions,
            LocalInstance instance) {
        InboxTable table = new InboxTable(databases.jdbc.inboxTable());
        List<DataSource> dataSources = databases.forTransactions(Feature.INBOX);
        initializer.ifAvailable(tables -> tables.onFirstUse(databases.forApplication()));
        return new JdbcInbox(dataSources, transactions, instance.nodeId(), table);
    }
}
