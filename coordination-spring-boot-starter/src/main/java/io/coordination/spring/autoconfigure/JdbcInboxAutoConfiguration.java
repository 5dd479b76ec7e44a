package io.coordination.spring.autoconfigure;

import io.coordination.causal.Inbox;
import io.coordination.jdbc.InboxTable;
import io.coordination.jdbc.JdbcInbox;
import io.coordination.spring.autoconfigure.CoordinationProperties.Jdbc;
import io.coordination.spring.autoconfigure.TableInitializer.Table;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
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

/** The inbox in a database, for messages that are handled exactly once, also across restarts. */
@AutoConfiguration(
        afterName = {
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
            "org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration"
        })
@ConditionalOnClass({
    DataSource.class,
    JdbcTemplate.class,
    PlatformTransactionManager.class,
    DataSourceScriptDatabaseInitializer.class
})
@Conditional(OneDataSource.class)
@ConditionalOnSingleCandidate(PlatformTransactionManager.class)
@ConditionalOnMissingBean(Inbox.class)
@Import(CommonConfiguration.class)
public final class JdbcInboxAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean(name = "coordinationInboxTableInitializer")
    TableInitializer coordinationInboxTableInitializer(CoordinationProperties properties, ListableBeanFactory beans) {
        return new TableInitializer(Table.INBOX, properties.jdbc(), new DataSources(properties.jdbc(), beans).named());
    }

    @Bean
    @DependsOnDatabaseInitialization
    JdbcInbox coordinationJdbcInbox(
            CoordinationProperties properties,
            ListableBeanFactory beans,
            PlatformTransactionManager transactions,
            OwnProcess own) {
        Jdbc jdbc = properties.jdbc();
        return new JdbcInbox(
                new DataSources(jdbc, beans).ofTransactions(Table.INBOX),
                transactions,
                own.nodeId(),
                new InboxTable(jdbc.inboxTable()));
    }
}
