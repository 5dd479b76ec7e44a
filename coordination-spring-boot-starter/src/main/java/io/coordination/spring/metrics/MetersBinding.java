package io.coordination.spring.metrics;

import io.coordination.Internal;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.causal.Outbox;
import io.coordination.channel.PeerChannel;
import io.coordination.election.InstanceCoordinator;
import io.coordination.jdbc.internal.fence.FenceWaits;
import io.coordination.job.ScheduledJobs;
import io.coordination.journal.DurableOperations;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.redis.RedisWakeUps;
import io.coordination.spring.internal.cache.CoordinatedCaches;
import io.coordination.spring.internal.election.ElectionRuntime;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.spring.websocket.SpanningBroker;
import io.coordination.state.AtomicStateManager;
import io.coordination.timer.internal.TimerService;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;

/**
 * Registers the meters of the features that are in use. Runs after all other singletons are created, because the registry and its
 * filters depend on many of them.
 *
 * @hidden
 */
@Internal
public final class MetersBinding implements SmartInitializingSingleton {

    private final BeanFactory beans;
    private final String executorName;
    private final List<String> listedNodeIds;

    /**
     * Creates the binding.
     *
     * @param executorName the name of the operation executor
     * @param listedNodeIds the node ids of the other instances whose meters are retained while they are down
     */
    public MetersBinding(BeanFactory beans, String executorName, List<String> listedNodeIds) {
        this.beans = beans;
        this.executorName = executorName;
        this.listedNodeIds = listedNodeIds;
    }

    @Override
    public void afterSingletonsInstantiated() {
        MeterRegistry registry = beans.getBean(MeterRegistry.class);
        beans.getBean(LockMeters.class).bindTo(registry);
        whenUsed(ThreadedLeaseStore.class, bean -> StoreMeters.bind(bean, registry));
        whenUsed(RedisWakeUps.class, bean -> StoreMeters.bind(bean, registry));
        whenUsed(
                FenceWaits.class,
                bean -> new Meters(registry, "coordination.fence.")
                        .counter(
                                "blocked",
                                "Fencing checks that have waited long for another transaction",
                                bean,
                                FenceWaits::blockedCount));
        PeerLeaseStore store = beans.getBeanProvider(PeerLeaseStore.class).getIfAvailable();
        whenUsed(PeerChannel.class, channel -> {
            new PeerMeters(channel, store, listedNodeIds).bindTo(registry);
            beans.getBeanProvider(UnlistedNodeMeters.class)
                    .ifUnique(bean -> bean.bindTo(registry, channel, listedNodeIds));
        });

        whenUsed(OperationMeters.class, bean -> bean.bindTo(registry));
        whenUsed(AtomicOperationExecutor.class, bean -> new OperationGauges(executorName, bean).bindTo(registry));
        whenUsed(DurableOperations.class, bean -> JournalMeters.bind(bean, registry));
        whenUsed(ScheduledJobs.class, bean -> JobMeters.bind(bean, registry));

        whenUsed(TimerService.class, bean -> TimerMeters.bind(bean, registry));
        whenUsed(StateMeters.class, states -> states.bindTo(registry));
        beans.getBeanProvider(AtomicStateManager.class)
                .forEach(manager -> beans.getBean(StateMeters.class).show(manager, registry));

        // Look up by name, because the bean's class requires optional libraries
        if (beans.containsBean(SpanningBroker.BEAN_NAME)) {
            WebSocketMeters.bind(beans, new Meters(registry, "coordination.websocket."));
        }

        if (beans.containsBean("coordinationCaches")) {
            CacheMeters.bind(beans.getBean(CoordinatedCaches.class), registry);
        }
        bindMessages(registry);
        whenUsed(InstanceCoordinator.class, bean -> {
            ElectionMeters meters = beans.getBean(ElectionMeters.class);
            meters.bindTo(registry, bean);
            whenUsed(ElectionRuntime.class, elections -> elections.onJoin(group -> meters.bindGroup(bean, group)));
        });
    }

    private void bindMessages(MeterRegistry registry) {
        whenUsed(MessageMeters.class, bean -> bean.bindTo(registry));
        whenUsed(CrossInstanceSynchronizer.class, bean -> new MessageGauges(bean, listedNodeIds).bindTo(registry));
        Meters meters = new Meters(registry, MessageMeters.PREFIX);
        BacklogMeters backlogs = beans.getBeanProvider(BacklogMeters.class).getIfAvailable();
        whenUsed(
                KeptDeadLetters.class,
                deadLetters -> meters.gauge(
                        "dead.letters.kept",
                        "Dead letters that can be redelivered",
                        deadLetters,
                        bean -> bean.inMemory().size() + (backlogs == null ? 0 : backlogs.deadLetters())));
        whenUsed(
                Outbox.class,
                outbox -> meters.gauge(
                        "outbox", "Durable messages that not all instances have handled", outbox, Outbox::size));
    }

    private <T> void whenUsed(Class<T> type, Consumer<T> bind) {
        UsedBeans.of(beans).whenUsed(type, bind);
    }

    /**
     * Binds the WebSocket meters. This is a separate class, because Spring's message broker is an optional dependency.
     */
    private static final class WebSocketMeters {

        static void bind(BeanFactory beans, Meters meters) {
            SpanningBroker broker = beans.getBeanProvider(SpanningBroker.class).getIfAvailable();
            if (broker == null) {
                return;
            }
            var counts = new StatusMeters<>(meters, broker, SpanningBroker::counts);
            String frames = "Browser frames exchanged between this instance and other instances";
            counts.with("outcome", "sent").counter("frames", frames, SpanningBroker.Counts::sent);
            counts.with("outcome", "received").counter("frames", frames, SpanningBroker.Counts::received);
            counts.with("outcome", "dropped").counter("frames", frames, SpanningBroker.Counts::dropped);
            counts.counter(
                    "subscriptions.refused",
                    "Subscriptions that were not propagated to other instances",
                    SpanningBroker.Counts::refusedSubscriptions);
        }
    }
}
