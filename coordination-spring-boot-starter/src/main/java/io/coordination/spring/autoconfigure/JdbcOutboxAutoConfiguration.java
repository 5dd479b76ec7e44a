package io.coordination.spring.autoconfigure;

import io.coordination.causal.Outbox;
import io.coordination.jdbc.JdbcOutbox;
import io.coordination.jdbc.OutboxTable;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.runtime.LogText;
import io.coordination.spring.autoconfigure.internal.startup.BootAutoConfigurationNames;
import io.coordination.spring.internal.link.ExpectedUse;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.properties.Setting;
import io.coordination.spring.internal.properties.SettingOutcome;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.spring.internal.store.SingleDataSourceCondition;
import io.coordination.spring.internal.store.TableInitializerBean;
import java.util.Objects;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Auto-configuration for the outbox of durable messages, which is stored in the database that the application's
 * transactions use. The outbox always exists, because any topic may turn out to be durable. Its tables are created at startup
 * only if this instance is known to have such a topic, so that other applications get no tables that they never use.
 */
@AutoConfiguration(
        after = CoordinationMessagesAutoConfiguration.class,
        afterName = {BootAutoConfigurationNames.DATA_SOURCE_3, BootAutoConfigurationNames.DATA_SOURCE_4})
@ConditionalOnClass({DataSource.class, JdbcTemplate.class, DataSourceScriptDatabaseInitializer.class})
@Conditional(SingleDataSourceCondition.class)
@ConditionalOnMissingBean(Outbox.class)
@Import({CommonConfiguration.class, DataSources.class})
public final class JdbcOutboxAutoConfiguration {

    private static final Logger log = LoggerFactory.getLogger(JdbcOutboxAutoConfiguration.class);

    private static final Setting DURABLE_TOPIC = Setting.of("coordination.messages.topics.*.publish", "durable");

    @Bean
    @Conditional(OnOwnDurableTopicCondition.class)
    TableInitializerBean coordinationOutboxTableInitializer(DataSources databases) {
        return new TableInitializerBean(databases, Feature.OUTBOX, databases.forApplication());
    }

    @Bean
    @Conditional(OnOwnDurableTopicCondition.class)
    TableInitializerBean coordinationDurableTablesInitializer(DataSources databases) {
        return new TableInitializerBean(databases, Feature.TOPICS, databases.forApplication());
    }

    @Bean
    @DependsOnDatabaseInitialization
    JdbcOutbox coordinationOutbox(
            @Qualifier("coordinationOutboxTableInitializer") ObjectProvider<TableInitializerBean> initializer,
            DataSources databases,
            LocalInstance instance) {
        String name = databases.jdbc.outboxTable();
        JdbcOutbox outbox = new JdbcOutbox(
                databases.shared(databases.forApplication()),
                new OutboxTable(name, databases.application),
                instance.cluster());
        TableInitializerBean table = initializer.getIfAvailable();
        if (table == null) {
            // The outbox stays unused until the database shows a durable topic, and then its table exists
            return outbox;
        }
        databases
                .initializer(table.target())
                .require(databases.tables(Feature.OUTBOX), outbox::owners)
                .ifPresent(failure -> log.warn(
                        "The database is unavailable, so durable messages cannot be published for now: {}",
                        LogText.describe(failure)));
        return outbox;
    }

    /**
     * Matches if a property or a listener of this instance makes a topic durable. It needs no {@link SettingOutcome},
     * because durable topics also create their tables without the initializers.
     */
    static final class OnOwnDurableTopicCondition extends SpringBootCondition {

        @Override
        public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Environment environment = context.getEnvironment();
            boolean isMatch = DURABLE_TOPIC.matches(environment)
                    || !new ExpectedUse(Objects.requireNonNull(context.getBeanFactory()), environment)
                            .durableTopics()
                            .isEmpty();
            return new ConditionOutcome(
                    isMatch,
                    (isMatch ? "a" : "no") + " topic has publish: durable, or a listener with oncePerApplication");
        }
    }
}
