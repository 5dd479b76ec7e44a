package io.coordination.spring.autoconfigure;

import io.coordination.Transactions;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.DeadLetters;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.Outbox;
import io.coordination.causal.PayloadCodec;
import io.coordination.causal.Publishing;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.causal.VectorClockManager;
import io.coordination.causal.internal.Messaging;
import io.coordination.channel.Channel;
import io.coordination.durable.DurableTopics;
import io.coordination.jdbc.JdbcDurableStore;
import io.coordination.jdbc.OutboxTable;
import io.coordination.jdbc.internal.dialect.SetupException;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.actuate.MessageHistory;
import io.coordination.spring.actuate.MessagesView;
import io.coordination.spring.autoconfigure.internal.startup.BootAutoConfigurationNames;
import io.coordination.spring.autoconfigure.internal.startup.ConditionalOnJson;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.spring.internal.link.ClusterName;
import io.coordination.spring.internal.link.ExpectedUse;
import io.coordination.spring.internal.link.LinkRuntime;
import io.coordination.spring.internal.link.Links;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.message.MessageRuntime;
import io.coordination.spring.internal.message.ReactivePublisher;
import io.coordination.spring.internal.message.StoredTopics;
import io.coordination.spring.internal.properties.RemovedProperty;
import io.coordination.spring.internal.properties.TopicSettings;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.spring.internal.store.MissingDataSourceAnalyzer;
import io.coordination.spring.internal.store.MissingStore;
import io.coordination.spring.internal.store.SingleDataSourceCondition;
import io.coordination.spring.message.JsonLibrary;
import io.coordination.spring.message.JsonPayloadCodec;
import io.coordination.spring.message.PlainPayloadCodec;
import io.coordination.spring.message.ReactiveMessages;
import io.coordination.work.internal.WorkContext;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import tools.jackson.databind.json.JsonMapper;

/** Auto-configuration for messages between instances: the synchronizer, its subscribers and the payload codec. */
@AutoConfiguration(
        after = CoordinationAutoConfiguration.class,
        afterName = {
            BootAutoConfigurationNames.JACKSON_3,
            BootAutoConfigurationNames.JACKSON_4,
            BootAutoConfigurationNames.DATA_SOURCE_3,
            BootAutoConfigurationNames.DATA_SOURCE_4
        })
@EnableConfigurationProperties(CoordinationProperties.class)
public final class CoordinationMessagesAutoConfiguration {

    private static final String TOPICS_PROPERTY = "coordination.messages.topics";
    private static final int MAX_KEPT_DEAD_LETTERS = 1_000;
    private static final String SYNCHRONIZER_BEAN_NAME = "coordinationSynchronizer";

    @Bean(name = SYNCHRONIZER_BEAN_NAME, destroyMethod = "close")
    @ConditionalOnMissingBean
    CrossInstanceSynchronizer coordinationSynchronizer(
            CoordinationProperties properties,
            PayloadCodec codec,
            ObjectProvider<StoredTopics> storedTopics,
            LocalInstance localInstance,
            BeanFactory beans,
            ObjectProvider<MessageObserver> observers,
            ObjectProvider<DeadLetters> deadLetters,
            KeptDeadLetters keptDeadLetters,
            MessageRuntime runtime,
            ObjectProvider<Transactions> transactions,
            ObjectProvider<Outbox> outbox,
            ObjectProvider<DurableTopics> durableTopics,
            ObjectProvider<DistributedLockManager> locks,
            ObjectProvider<MissingStore> missingStore,
            Environment environment) {
        SynchronizerBuilder builder = new SynchronizerBuilder(localInstance.id(), codec)
                .settings(properties.messages().settings())
                .messaging(runtime.messaging)
                .timeSource(localInstance.time())
                .scheduler(localInstance.scheduler())
                .keepDeadLetters(keptDeadLetters)
                .deadLetters(lazyDeadLetters(deadLetters));
        CommonConfiguration.createVirtualThreadExecutor("coordination-messages-", environment)
                .ifPresent(builder::workers);
        Map<String, Publishing> publishing = runtime.publishing();
        TopicSettings topics = new TopicSettings(properties.messages(), environment);
        if (properties.messages().publish() == Publishing.AFTER_COMMIT) {
            builder.afterCommitByDefault();
            properties.messages().topics().forEach((name, topic) -> {
                if (topic.publish() == Publishing.NOW) {
                    publishing.putIfAbsent(name, Publishing.NOW);
                }
            });
        }
        builder.publishing(
                publishing, topics::entryForPublishing, transactions.getIfAvailable(() -> Transactions.NONE));
        DurableTopics durable = durableTopics.getIfAvailable();
        if (durable != null) {
            runtime.findDurableTopics(builder, storedTopics.getIfAvailable(), durable);
            builder.outbox(durable.outbox(), locks.getObject());
        } else if (publishing.containsValue(Publishing.DURABLE)) {
            builder.outbox(
                    outbox.getIfAvailable(() -> {
                        throw missingDatabaseException(publishing);
                    }),
                    locks.getObject());
        }
        Channel channel = Links.findChannel(beans);
        if (channel != null) {
            builder.channel(channel);
            runtime.observeJoin(builder);
        }
        observers.orderedStream().forEach(builder::observer);
        return runtime.build(
                builder,
                broadcast -> durable == null ? broadcast : durable.around(broadcast, keptDeadLetters),
                missingStore.getIfAvailable());
    }

    @Bean
    MessageRuntime coordinationMessageRuntime(
            CoordinationProperties properties,
            WorkContext work,
            LinkRuntime links,
            ConfigurableApplicationContext context) {
        Environment environment = context.getEnvironment();
        List<String> expectedTopics = context.containsBeanDefinition("coordinationDurableTopics")
                ? new ExpectedUse(context.getBeanFactory(), environment).durableTopics()
                : List.of();
        // Unlike injected providers, these also list the beans that are no candidates for injection
        MessageRuntime.Parts parts = new MessageRuntime.Parts(
                context.getBeanProvider(CrossInstanceSynchronizer.class),
                context.getBeanProvider(ResolvableType.forRawClass(Subscriber.class)),
                context.getBeanProvider(PayloadCodec.class),
                context.getBeanProvider(DurableTopics.class),
                context.getBeanProvider(StoredTopics.class),
                context.getBeanProvider(LocalInstance.class),
                context.getBeanProvider(Channel.class),
                () -> context.getBeanProvider(PlatformTransactionManager.class).getIfUnique() != null,
                UsedBeans.of(context));
        MessageRuntime runtime = new MessageRuntime(
                properties,
                environment,
                new Messaging(work, RemovedProperty.showsStrictTypes(environment)),
                links.gate,
                expectedTopics,
                parts);
        requireAutoConfiguredSynchronizer(runtime.publishing(), context);
        return runtime;
    }

    /**
     * The type variable lets the application inject the bean with its own type of payload. The name includes the
     * incarnation, or other instances would take the messages after a restart for duplicates.
     */
    @Bean
    @Lazy
    @ConditionalOnMissingBean(VectorClockManager.class)
    <M> VectorClockManager<M> coordinationVectorClockManager(LocalInstance instance) {
        return new VectorClockManager<>(instance.id().toString());
    }

    /** Looks up the bean lazily, because a dead letter handler may depend on the synchronizer. */
    static DeadLetters lazyDeadLetters(ObjectProvider<DeadLetters> beans) {
        return letter -> {
            DeadLetters handler = beans.getIfUnique();
            if (handler != null) {
                handler.take(letter);
            }
        };
    }

    @Bean
    @ConditionalOnMissingBean
    KeptDeadLetters coordinationKeptDeadLetters() {
        return new KeptDeadLetters(MAX_KEPT_DEAD_LETTERS);
    }

    private static InvalidConfigurationPropertyValueException missingDatabaseException(
            Map<String, Publishing> publishing) {
        return new SetupException(
                TOPICS_PROPERTY,
                publishing,
                "Durable messages are written to the application's database, but there is no"
                        + " DataSource, or several of which none is primary."
                        + " Add spring-boot-starter-jdbc and set spring.datasource.url, name one in"
                        + " coordination.jdbc.data-source, or set \"publish\" to after-commit."
                        + MissingDataSourceAnalyzer.R2DBC_HINT);
    }

    private static void requireAutoConfiguredSynchronizer(
            Map<String, Publishing> publishing, ApplicationContext context) {
        if (!publishing.isEmpty() && !context.containsBean(SYNCHRONIZER_BEAN_NAME)) {
            throw new SetupException(
                    TOPICS_PROPERTY,
                    publishing,
                    "The application defines its own CrossInstanceSynchronizer, which does not see the"
                            + " publish settings of these topics. Call SynchronizerBuilder.publishing where it"
                            + " is built, and remove \"publish\" from the properties.");
        }
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnSingleCandidate(CrossInstanceSynchronizer.class)
    MessagesView coordinationMessagesView(
            CrossInstanceSynchronizer synchronizer, ObjectProvider<MessageHistory> history) {
        return new MessagesView(synchronizer, history.getIfAvailable());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({DataSource.class, JdbcTemplate.class, DataSourceScriptDatabaseInitializer.class})
    @Conditional(SingleDataSourceCondition.class)
    @Import(DataSources.class)
    static class Database {

        @Bean
        StoredTopics coordinationStoredTopics(
                DataSources databases,
                LocalInstance instance,
                CoordinationProperties properties,
                Environment environment) {
            OutboxTable table = new OutboxTable(databases.jdbc.outboxTable(), databases.application);
            return StoredTopics.of(
                    cluster -> JdbcDurableStore.findTopicsWithListeners(databases.forApplication(), table, cluster),
                    instance.cluster(),
                    ClusterName.findFormer(properties, environment),
                    instance.time());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = {"reactor.core.publisher.Mono", "org.springframework.transaction.ReactiveTransaction"})
    static class Reactive {

        @Bean
        @Lazy
        @ConditionalOnMissingBean
        ReactiveMessages coordinationReactiveMessages(CrossInstanceSynchronizer messages, MessageRuntime runtime) {
            return new ReactivePublisher(messages, runtime);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnJson(JsonLibrary.JACKSON_3)
    static class Json {

        @Bean
        @ConditionalOnMissingBean(PayloadCodec.class)
        JsonPayloadCodec coordinationPayloadCodec(ObjectProvider<JsonMapper> mapper) {
            return new JsonPayloadCodec(mapper.getIfUnique(
                    () -> JsonMapper.builder().findAndAddModules().build()));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnJson(JsonLibrary.JACKSON_2)
    static class Jackson2 {

        @Bean
        @ConditionalOnMissingBean(PayloadCodec.class)
        PayloadCodec coordinationPayloadCodec(BeanFactory beans) {
            return JsonLibrary.JACKSON_2.payloadCodec(beans);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnJson(JsonLibrary.NONE)
    static class Plain {

        @Bean
        @ConditionalOnMissingBean(PayloadCodec.class)
        PlainPayloadCodec coordinationPayloadCodec() {
            return new PlainPayloadCodec();
        }
    }
}
