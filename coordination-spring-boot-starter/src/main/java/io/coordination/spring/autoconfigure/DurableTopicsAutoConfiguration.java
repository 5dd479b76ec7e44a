package io.coordination.spring.autoconfigure;

import io.coordination.causal.DeadLetters;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.PayloadCodec;
import io.coordination.durable.DurableContext;
import io.coordination.durable.DurableListeners;
import io.coordination.durable.DurableTopics;
import io.coordination.jdbc.JdbcDurableStore;
import io.coordination.jdbc.JdbcOutbox;
import io.coordination.jdbc.internal.dialect.SetupException;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.runtime.Observers;
import io.coordination.runtime.Workers;
import io.coordination.spring.internal.link.Links;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.message.MessageRuntime;
import io.coordination.spring.internal.message.StoredTopics;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.spring.internal.store.TableInitializerBean;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * Auto-configuration for the log of durable topics, which is stored next to the outbox in the application's database.
 */
@AutoConfiguration(after = JdbcOutboxAutoConfiguration.class)
@ConditionalOnClass({
    DataSource.class,
    JdbcTemplate.class,
    PlatformTransactionManager.class,
    DataSourceScriptDatabaseInitializer.class
})
@ConditionalOnSingleCandidate(JdbcOutbox.class)
@Import({CommonConfiguration.class, DataSources.class})
public final class DurableTopicsAutoConfiguration {

    @Bean(destroyMethod = "close")
    @DependsOnDatabaseInitialization
    JdbcDurableStore coordinationDurableStore(
            JdbcOutbox outbox,
            DataSources databases,
            LocalInstance instance,
            ObjectProvider<PlatformTransactionManager> transactions) {
        return new JdbcDurableStore(
                outbox,
                instance.cluster(),
                SingletonSupplier.of(transactions::getObject)::obtain,
                databases.ownConnections::of);
    }

    @Bean
    DurableTopics coordinationDurableTopics(
            JdbcOutbox outbox,
            JdbcDurableStore tables,
            @Qualifier("coordinationDurableTablesInitializer") ObjectProvider<TableInitializerBean> initializer,
            DataSources databases,
            CoordinationProperties properties,
            PayloadCodec codec,
            MessageRuntime runtime,
            ObjectProvider<StoredTopics> storedTopics,
            ListableBeanFactory beans,
            LocalInstance instance,
            ObjectProvider<MessageObserver> observers,
            ObjectProvider<DeadLetters> deadLetters,
            Environment environment) {
        MessageProperties messages = properties.messages();
        Runnable createTables = () -> Stream.of(Feature.OUTBOX, Feature.TOPICS)
                .forEach(feature ->
                        databases.createTables(feature, tables.connections().dataSource()));
        // The lookup creates the tables. That bean is missing if only the real class of a listener shows its topic.
        if (initializer.getIfAvailable() == null
                && beans.containsBeanDefinition("coordinationOutbox")
                && !runtime.durableTopics.isEmpty()) {
            createTables.run();
        }
        DurableContext context = new DurableContext(
                instance.id(),
                codec,
                tables.store(),
                () -> {
                    databases.requireCreated(Feature.TOPICS);
                    return tables.findProblem();
                },
                new Observers<>(observers.orderedStream().toList()),
                CoordinationMessagesAutoConfiguration.lazyDeadLetters(deadLetters),
                CommonConfiguration.createVirtualThreadExecutor("coordination-messages-", environment)
                        .orElseGet(() -> Workers.onDemand("coordination-messages")),
                instance.time(),
                instance.scheduler(),
                messages.patience(),
                messages.retention(),
                messages.unreadableTimeout(),
                runtime.messaging);
        Set<String> names = new HashSet<>(runtime.durableTopics);
        storedTopics.ifAvailable(stored -> names.addAll(stored.readAtStartup()));
        DurableTopics topics = new DurableTopics(names, outbox, context, Links.findChannel(beans));
        requireTables(topics, databases);
        runtime.onNewDurableTopic(topic -> {
            createTables.run();
            topics.forTimers().addBeforeStart(topic);
            requireTables(topics, databases);
        });
        return topics;
    }

    private static void requireTables(DurableTopics topics, DataSources databases) {
        topics.findTableProblem().ifPresent(problem -> {
            throw new SetupException("coordination.jdbc.outbox-table", databases.jdbc.outboxTable(), problem);
        });
    }

    @Bean
    @ConditionalOnMissingBean
    DurableListeners coordinationDurableListeners(DurableTopics topics) {
        return topics.listeners();
    }
}
