package io.coordination.spring.internal.message;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.PayloadCodec;
import io.coordination.causal.Publishing;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.causal.internal.Messaging;
import io.coordination.causal.internal.Pausable;
import io.coordination.channel.Channel;
import io.coordination.durable.DurableTopics;
import io.coordination.durable.OncePerApplication;
import io.coordination.runtime.internal.Delays;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.autoconfigure.MessageProperties;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.properties.TopicSettings;
import io.coordination.spring.internal.store.MissingDataSourceAnalyzer;
import io.coordination.spring.internal.store.MissingStore;
import io.coordination.spring.method.SubscriberRegistry;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/** Collects the subscribers and the durable topics of the application, and starts the synchronizer. Thread-safe. */
public final class MessageRuntime implements FeatureRuntime, SubscriberRegistry {

    private static final Logger log = LoggerFactory.getLogger(MessageRuntime.class);

    /** Twice the time that an instance waits for links before it starts without the other instances. */
    private static final long JOIN_TIMEOUT_SECONDS = 10;

    /** The maximum time to wait for running listeners and the database when the context is paused. */
    private static final Duration PAUSE_TIMEOUT = Duration.ofSeconds(3);

    /** The beans that are obtained only when they are needed. Most of them depend on this runtime. */
    public record Parts(
            ObjectProvider<CrossInstanceSynchronizer> synchronizers,
            ObjectProvider<Subscriber<?>> subscribers,
            ObjectProvider<PayloadCodec> codec,
            ObjectProvider<DurableTopics> durable,
            ObjectProvider<StoredTopics> storedTopics,
            ObjectProvider<LocalInstance> instance,
            ObjectProvider<Channel> channels,
            BooleanSupplier hasTransactionManager,
            UsedBeans used) {}

    public final Messaging messaging;

    /** The topics that this instance makes durable: by a property, or by a listener that runs once per application. */
    public final Set<String> durableTopics = ConcurrentHashMap.newKeySet();

    private final CoordinationProperties properties;
    private final MessageProperties settings;
    private final StartGate links;
    private final Parts parts;
    private final SubscriberTypes types;
    private final SingletonSupplier<TopicSettings> topics;
    private final SubscriberOptions forAllTopics;
    private final List<Subscriber<?>> subscribers = new CopyOnWriteArrayList<>();
    private final Queue<Subscriber<?>> unsubscribed = new ConcurrentLinkedQueue<>();
    private volatile Consumer<String> durableTopicSetup = topic -> {};
    private volatile @Nullable CrossInstanceSynchronizer startedSynchronizer;

    /** The starter's synchronizer without its decorators, or null if the application has its own. */
    private volatile @Nullable CrossInstanceSynchronizer ownBroadcast;

    private volatile BiConsumer<String, Object> payloadCheck = (topic, payload) -> {};
    private volatile boolean startsOnFirstUse;
    private volatile CompletableFuture<Boolean> joined = CompletableFuture.completedFuture(true);

    /** @param expectedTopics the topics that listeners will make durable, as a bean may publish before they are registered */
    public MessageRuntime(
            CoordinationProperties properties,
            Environment environment,
            Messaging messaging,
            StartGate links,
            List<String> expectedTopics,
            Parts parts) {
        this.properties = properties;
        this.settings = properties.messages();
        this.messaging = messaging;
        this.links = links;
        this.parts = parts;
        this.types = new SubscriberTypes(parts.codec()::getIfUnique, messaging);
        this.topics = SingletonSupplier.of(() -> new TopicSettings(settings, environment));
        this.forAllTopics =
                SubscriberOptions.defaults().withAttempts(settings.attempts()).asConfigured();
        durableTopics.addAll(expectedTopics);
        durableTopics.removeAll(settings.publishing().keySet());
        durableTopics.addAll(settings.durableTopics());
    }

    // ---- registering listeners

    @Override
    public void add(Subscriber<?> subscriber) {
        if (subscriber.handler() instanceof OncePerApplication && !durableTopics.contains(subscriber.topic())) {
            createSynchronizers();
            durableTopicSetup.accept(subscriber.topic());
            durableTopics.add(subscriber.topic());
            requireValid(subscriber);
        }
        subscribe(subscriber);
    }

    /** Like {@link #add}, for a subscriber whose topic is prepared. */
    public void subscribe(Subscriber<?> subscriber) {
        subscribers.add(subscriber);
        unsubscribed.add(subscriber);
        links.open();
        CrossInstanceSynchronizer started = startedSynchronizer;
        if (started != null) {
            subscribeWaiting(started);
        }
    }

    private void subscribeWaiting(CrossInstanceSynchronizer synchronizer) {
        for (Subscriber<?> next = unsubscribed.poll(); next != null; next = unsubscribed.poll()) {
            warnIfNodeIdIsRandom(next);
            try {
                synchronizer.subscribe(next.withOptions(
                        topics.obtain().configure(next.topic(), next.options().orElse(forAllTopics))));
            } catch (RuntimeException failure) {
                if (startedSynchronizer == null) {
                    // The start is repeated
                    unsubscribed.add(next);
                }
                throw failure;
            }
        }
    }

    private void warnIfNodeIdIsRandom(Subscriber<?> subscriber) {
        boolean hasProgress = subscriber.options().inbox() != null
                || durableTopics.contains(subscriber.topic()) && !(subscriber.handler() instanceof OncePerApplication);
        if (hasProgress
                && properties.nodeId() == null
                && parts.instance().getObject().name().isRandom()) {
            log.warn(
                    "The listener \"{}\" stores its progress by node id, but this instance has a random one, so a restart loses"
                            + " that progress. Set coordination.node-id, or declare the listener's bean by its class.",
                    subscriber.name());
        }
    }

    @Override
    public @Nullable String findOncePerApplicationProblem(String topic) {
        DurableTopics durable = parts.durable().getIfAvailable();
        if (durable == null) {
            return "oncePerApplication requires a JdbcOutbox. Add spring-boot-starter-jdbc and a DataSource,"
                    + " and do not define any other kind of Outbox. If the bean is not declared by its class, set "
                    + durableSetting(topic) + MissingDataSourceAnalyzer.R2DBC_HINT;
        }
        if (!durableTopics.contains(topic) && settings.publishing().containsKey(topic)) {
            return describeNotDurable(topic);
        }
        return !parts.hasTransactionManager().getAsBoolean()
                ? "oncePerApplication requires a transaction manager for the outbox's DataSource."
                        + " Define one, or mark it as primary."
                : null;
    }

    private static String describeNotDurable(String topic) {
        return "oncePerApplication requires a durable topic. Set " + durableSetting(topic);
    }

    private static String durableSetting(String topic) {
        return "coordination.messages.topics[" + topic + "].publish=durable.";
    }

    private void requireValid(Subscriber<?> subscriber) {
        String problem = null;
        if (subscriber.handler() instanceof OncePerApplication) {
            problem = findOncePerApplicationProblem(subscriber.topic());
            if (problem == null && !durableTopics.contains(subscriber.topic())) {
                problem = describeNotDurable(subscriber.topic());
            }
        }
        problem = problem != null ? problem : findTypeProblem(subscriber.name(), subscriber.type());
        if (problem != null) {
            throw new IllegalStateException("The subscriber \"" + subscriber.name() + "\" cannot start: " + problem);
        }
    }

    @Override
    public @Nullable String findTypeProblem(String subscriber, Type type) {
        return types.findProblem(subscriber, type);
    }

    // ---- building the synchronizer

    /** Sets the action that prepares the tables for a topic that a listener makes durable. */
    public void onNewDurableTopic(Consumer<String> setup) {
        durableTopicSetup = setup;
    }

    /** Returns the publishing mode of each topic whose messages are not sent immediately. */
    public Map<String, Publishing> publishing() {
        Map<String, Publishing> publishing = new HashMap<>(settings.publishing());
        durableTopics.forEach(name -> publishing.put(name, Publishing.DURABLE));
        return publishing;
    }

    /** Tells the builder of topics that become durable later, here or on another instance. */
    public void findDurableTopics(SynchronizerBuilder builder, @Nullable StoredTopics stored, DurableTopics durable) {
        if (stored != null) {
            stored.follow(durable::add);
        }
        builder.durableIf((topic, options) ->
                durableTopics.contains(topic) || (stored != null && stored.isFollowed(topic, options.waitAtMost())));
    }

    /**
     * Unless the links start anyway, the synchronizer opens them on its first use. Its start then lasts until it has
     * joined, so that a shutdown does not lose its first messages.
     */
    public CrossInstanceSynchronizer build(
            SynchronizerBuilder builder,
            UnaryOperator<CrossInstanceSynchronizer> decorator,
            @Nullable MissingStore missingStore) {
        payloadCheck = builder::requirePublishable;
        startsOnFirstUse = !links.isOpenAtStartup();
        CrossInstanceSynchronizer broadcast =
                (startsOnFirstUse ? builder.startFailure(links::failure) : builder).build();
        ownBroadcast = broadcast;
        return new ConfiguredSynchronizer(
                decorator.apply(broadcast),
                topic -> topics.obtain().configure(topic, forAllTopics),
                missingStore,
                startsOnFirstUse ? links : null,
                () -> startedSynchronizer == null || !joined.isDone());
    }

    public void requirePublishable(String topic, Object payload) {
        payloadCheck.accept(topic, payload);
    }

    public void createSynchronizers() {
        parts.synchronizers().forEach(Objects::requireNonNull);
    }

    // ---- start and stop

    /** Durable topics and the outbox also pause with a cached test context, which must not take the running test's messages. */
    @Override
    public void register(Lifecycles lifecycles) {
        // Following a topic needs a free connection, which a first publisher in a transaction might not leave
        StoredTopics stored = parts.storedTopics().getIfAvailable();
        if (stored != null && !stored.readAtStartup().isEmpty()) {
            createSynchronizers();
        }
        lifecycles
                .add("Messages", Phases.MESSAGES)
                .behind(links)
                .onFirstStart(this::start)
                .onEveryStart(() -> {
                    parts.durable().ifAvailable(DurableTopics::resume);
                    findOutboxWork().forEach(Pausable::resume);
                })
                .keepAliveIf(() -> !subscribers.isEmpty())
                .onPause(this::pause)
                .onClose(this::finish)
                // A first message can no longer start the links, so it must be refused
                .onCloseWithoutStart(() -> parts.used()
                        .findAll(CrossInstanceSynchronizer.class)
                        .forEach(CrossInstanceSynchronizer::close));
    }

    private void start() {
        parts.subscribers().orderedStream().forEach(this::addBean);
        topics.obtain().validate(subscribers.stream().map(Subscriber::topic).collect(Collectors.toSet()));
        // An application without subscribers may have several synchronizers
        CrossInstanceSynchronizer synchronizer = subscribers.isEmpty()
                ? parts.synchronizers().getIfUnique()
                : parts.synchronizers().getObject();
        if (synchronizer != null) {
            subscribeWaiting(synchronizer);
            synchronizer.start();
            startedSynchronizer = synchronizer;
            // A lazy bean may have been created meanwhile
            subscribeWaiting(synchronizer);
        }
        if ((!subscribers.isEmpty() || startsOnFirstUse)
                && !Delays.completeOnTimeout(joined, false, Duration.ofSeconds(JOIN_TIMEOUT_SECONDS))
                        .join()) {
            log.warn(
                    "This instance has not joined the others within {} s."
                            + " It is starting anyway, and may miss messages until it has joined."
                            + " See /actuator/coordination for its links.",
                    JOIN_TIMEOUT_SECONDS);
        }
        if (!subscribers.isEmpty()
                && properties.effectiveStore() != CoordinationProperties.Store.LOCAL
                && parts.channels().stream().findAny().isEmpty()) {
            log.warn("Messages reach only this instance, because it knows of no other instances."
                    + " Keep coordination.peers.enabled on, list the instances in"
                    + " coordination.peers.members, or ignore this warning if there is only one instance.");
        }
        types.warnAboutAmbiguous(subscribers);
    }

    private void addBean(Subscriber<?> subscriber) {
        requireValid(subscriber);
        subscribe(subscriber);
    }

    private CompletionStage<?> pause() {
        Stream<CompletableFuture<?>> pauses = Stream.concat(
                Stream.ofNullable(parts.durable().getIfAvailable()).map(DurableTopics::pause),
                findOutboxWork().map(Pausable::pause));
        return Lifecycles.atMost(PAUSE_TIMEOUT, CompletableFuture.allOf(pauses.toArray(CompletableFuture[]::new)));
    }

    private Stream<Pausable> findOutboxWork() {
        return Stream.of(ownBroadcast, startedSynchronizer)
                .filter(Pausable.class::isInstance)
                .map(Pausable.class::cast);
    }

    /**
     * Registers an observer so that startup waits until the synchronizer has joined the other instances. Other
     * instances do not retain messages for an instance that has not joined.
     */
    public void observeJoin(SynchronizerBuilder builder) {
        joined = new CompletableFuture<>();
        builder.observer(new MessageObserver() {
            @Override
            public void joined() {
                joined.complete(true);
            }
        });
    }

    /** Returns the subscribers that use an inbox. The list is complete only after startup. */
    List<Subscriber<?>> getSubscribersWithInbox() {
        return subscribers.stream()
                .filter(subscriber -> subscriber.options().inbox() != null)
                .toList();
    }

    private CompletionStage<@Nullable Void> finish() {
        CrossInstanceSynchronizer synchronizer = startedSynchronizer;
        return synchronizer == null
                ? CompletableFuture.completedFuture(null)
                : synchronizer.finish().whenComplete((done, failure) -> synchronizer.close());
    }
}
