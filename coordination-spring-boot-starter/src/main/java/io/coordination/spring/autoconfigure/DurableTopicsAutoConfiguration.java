package io.coordination.spring.autoconfigure;

import io.coordination.ContextPropagator;
import io.coordination.causal.DeadLetters;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.PayloadCodec;
import io.coordination.causal.internal.Messaging;
import io.coordination.durable.DurableContext;
import io.coordination.durable.DurableListeners;
import io.coordination.durable.DurableTopics;
import io.coordination.jdbc.JdbcDurableStore;
import io.coordination.jdbc.JdbcOutbox;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.runtime.Observers;
import io.coordination.runtime.Workers;
import io.coordination.spring.internal.lifecycle.CoordinationLifecycle;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.internal.link.Links;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.message.DurableTopicNames;
import io.coordination.spring.internal.message.StoredTopics;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.spring.internal.store.TableInitializerBean;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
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
@Conditional(JdbcOutboxAutoConfiguration.OnDurableTopicCondition.class)
@ConditionalOnSingleCandidate(JdbcOutbox.class)
@EnableConfigurationProperties(CoordinationProperties.class)
@Import({CommonConfiguration.class, DataSources.class})
public final class DurableTopicsAutoConfiguration {

    private static final Logger log = LoggerFactory.getLogger(DurableTopicsAutoConfiguration.class);

    /** The maximum time to wait for running listeners and the database when the context is paused. */
    private static final long PAUSE_TIMEOUT_SECONDS = 3;

    @Bean(destroyMethod = "close")
    @DependsOnDatabaseInitialization
    JdbcDurableStore coordinationDurableStore(
            JdbcOutbox outbox,
            DataSources databases,
            LocalInstance instance,
            ObjectProvider<PlatformTransactionManager> transactions) {
        JdbcDurableStore store =
                new JdbcDurableStore(outbox, instance.cluster(), SingletonSupplier.of(transactions::getObject)::obtain);
        databases.ownConnections.add(store.connections());
        return store;
    }

    @Bean
    DurableTopics coordinationDurableTopics(
            JdbcOutbox outbox,
            JdbcDurableStore tables,
            @Qualifier("coordinationDurableTablesInitializer") ObjectProvider<TableInitializerBean> initializer,
            DataSources databases,
            CoordinationProperties properties,
            PayloadCodec codec,
            Messaging messaging,
            DurableTopicNames ownTopics,
            ObjectProvider<StoredTopics> storedTopics,
            ListableBeanFactory beans,
            LocalInstance instance,
            ObjectProvider<MessageObserver> observers,
            ObjectProvider<DeadLetters> deadLetters,
            Environment environment) {
        MessageProperties messages = properties.messages();
        // Creates the tables if that bean is lazy
        initializer.ifAvailable(Objects::requireNonNull);
        AtomicReference<@Nullable String> headersProblem = new AtomicReference<>();
        DurableContext context = new DurableContext(
                instance.id(),
                codec,
                tables.store(),
                () -> checkTables(tables, databases, headersProblem::set),
                new Observers<>(observers.orderedStream().toList()),
                CoordinationMessagesAutoConfiguration.lazyDeadLetters(deadLetters),
                CommonConfiguration.createVirtualThreadExecutor("coordination-messages-", environment)
                        .orElseGet(() -> Workers.onDemand("coordination-messages")),
                instance.time(),
                instance.scheduler(),
                messages.patience(),
                messages.retention(),
                messages.unreadableTimeout(),
                messaging);
        Set<String> names = new HashSet<>(ownTopics.names());
        if (messages.followDurableTopics()) {
            storedTopics.ifAvailable(stored -> names.addAll(stored.readAtStartup()));
        }
        DurableTopics topics = new DurableTopics(names, outbox, context, Links.findChannel(beans));
        String tableProblem = topics.tableProblem();
        if (tableProblem != null && properties.jdbc().requireTables()) {
            throw new InvalidConfigurationPropertyValueException(
                    "coordination.jdbc.outbox-table",
                    properties.jdbc().outboxTable(),
                    "Durable topics need their tables. " + tableProblem);
        }
        String problem = headersProblem.get();
        if (problem != null
                && (properties.strictTypes()
                        || properties.jdbc().requireTables()
                        || beans.getBeanNamesForType(ContextPropagator.class, true, false).length > 0)) {
            throw new InvalidConfigurationPropertyValueException(
                    "coordination.jdbc.outbox-table",
                    properties.jdbc().outboxTable(),
                    "Strict types, required tables and a ContextPropagator need the headers of durable messages. "
                            + problem);
        }
        return topics;
    }

    /**
     * Pauses the topics together with the context. Spring pauses cached test contexts that are not in use, and their
     * listeners must not consume the messages of the running test.
     */
    @Bean
    CoordinationLifecycle coordinationDurableTopicsLifecycle(
            ObjectProvider<DurableTopics> topics, StartGate links, ApplicationContext context) {
        return new CoordinationLifecycle(Phases.MESSAGES, context)
                .behind(links)
                .onEveryStart(() -> topics.getObject().resume())
                .onPause(() -> topics.getObject()
                        .pause()
                        .thenApply(done -> true)
                        .completeOnTimeout(false, PAUSE_TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }

    @Bean
    @ConditionalOnMissingBean
    DurableListeners coordinationDurableListeners(DurableTopics topics) {
        return topics.listeners();
    }

    private static Optional<String> checkTables(
            JdbcDurableStore durableStore, DataSources databases, Consumer<String> onHeadersProblem) {
        databases.requireCreated(Feature.TOPICS);

        Optional<String> problem = durableStore.findProblem();
        problem.ifPresent(reason -> log.warn(
                "Without the tables of durable topics, durable messages work as in release 0.2: they are deleted when the running"
                        + " instances have handled them, and their dead letters stay in memory. {} Then restart this instance.",
                reason));
        if (problem.isEmpty()) {
            durableStore.findHeadersProblem().ifPresent(reason -> {
                log.warn(
                        "Durable messages are stored without their type names and traces, as in release 0.3. {}",
                        reason);
                onHeadersProblem.accept(reason);
            });
        }
        return problem;
    }
}
