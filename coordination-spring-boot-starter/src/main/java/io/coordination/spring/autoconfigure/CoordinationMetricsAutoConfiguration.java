package io.coordination.spring.autoconfigure;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.causal.Outbox;
import io.coordination.channel.PeerChannel;
import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.spring.metrics.BrokerMeters;
import io.coordination.spring.metrics.ElectionMeters;
import io.coordination.spring.metrics.LockMeters;
import io.coordination.spring.metrics.MessageGauges;
import io.coordination.spring.metrics.MessageMeters;
import io.coordination.spring.metrics.OperationGauges;
import io.coordination.spring.metrics.OperationMeters;
import io.coordination.spring.metrics.PeerMeters;
import io.coordination.spring.metrics.StateMeters;
import io.coordination.spring.websocket.SpanningBroker;
import io.coordination.state.AtomicStateManager;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.util.function.SingletonSupplier;

/** The meters of all parts, where the application has a meter registry. */
@AutoConfiguration(
        after = CoordinationAutoConfiguration.class,
        afterName = {
            "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration",
            "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration"
        })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean(DistributedLockManager.class)
@ConditionalOnSingleCandidate(MeterRegistry.class)
public final class CoordinationMetricsAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    LockMeters coordinationLockMeters(CoordinationProperties properties) {
        LockMeters meters = new LockMeters();
        properties.locks().names().keySet().forEach(meters::lockNamed);
        return meters;
    }

    @Bean
    @ConditionalOnMissingBean
    OperationMeters coordinationOperationMeters() {
        return new OperationMeters(CoordinationOperationsAutoConfiguration.NAME);
    }

    @Bean
    @ConditionalOnMissingBean
    MessageMeters coordinationMessageMeters() {
        return new MessageMeters();
    }

    @Bean
    @ConditionalOnMissingBean
    ElectionMeters coordinationElectionMeters() {
        return new ElectionMeters();
    }

    @Bean
    @ConditionalOnMissingBean
    StateMeters coordinationStateMeters(ObjectProvider<ObservationRegistry> observations) {
        return new StateMeters(SingletonSupplier.of(() -> observations.getIfUnique(() -> ObservationRegistry.NOOP)));
    }

    /** Binds all meters when all other beans are there: the registry and its filters depend on many of them. */
    @Bean
    SmartInitializingSingleton coordinationMetersBinding(CoordinationProperties properties, OwnProcess own, BeanFactory beans) {
        return () -> {
            MeterRegistry registry = beans.getBean(MeterRegistry.class);
            bindLinksAndLocks(registry, otherMembers(properties, own), beans);
            bindOperationsAndStates(registry, beans);
            // By name, as its class needs optional libraries
            if (beans.containsBean(CoordinationWebSocketAutoConfiguration.BROKER)) {
                SpanningBroker broker =
                        beans.getBeanProvider(SpanningBroker.class).getIfAvailable();
                if (broker != null) {
                    BrokerMeters.bind(broker, registry);
                }
            }
            bindMessagesAndElections(registry, otherMembers(properties, own), beans);
        };
    }

    private static void bindLinksAndLocks(MeterRegistry registry, List<String> members, BeanFactory beans) {
        beans.getBean(LockMeters.class).bindTo(registry);
        PeerLeaseStore store = beans.getBeanProvider(PeerLeaseStore.class).getIfAvailable();
        beans.getBeanProvider(PeerChannel.class)
                .ifAvailable(channel -> new PeerMeters(channel, store, members).bindTo(registry));
    }

    private static void bindOperationsAndStates(MeterRegistry registry, BeanFactory beans) {
        beans.getBean(OperationMeters.class).bindTo(registry);
        beans.getBeanProvider(AtomicOperationExecutor.class)
                .ifUnique(executor ->
                        new OperationGauges(CoordinationOperationsAutoConfiguration.NAME, executor).bindTo(registry));
        StateMeters states = beans.getBean(StateMeters.class);
        states.bindTo(registry);
        beans.getBeanProvider(AtomicStateManager.class).forEach(manager -> states.show(manager, registry));
    }

    private static void bindMessagesAndElections(MeterRegistry registry, List<String> members, BeanFactory beans) {
        beans.getBean(MessageMeters.class).bindTo(registry);
        beans.getBeanProvider(CrossInstanceSynchronizer.class)
                .ifUnique(messages -> new MessageGauges(messages, members).bindTo(registry));
        beans.getBeanProvider(KeptDeadLetters.class)
                .ifUnique(kept -> Gauge.builder(
                                "coordination.messages.dead.letters.kept",
                                kept,
                                it -> it.letters().size())
                        .description("Dead letters that can be given again")
                        .register(registry));
        beans.getBeanProvider(Outbox.class)
                .ifUnique(outbox -> Gauge.builder("coordination.messages.outbox", outbox, Outbox::size)
                        .description("Durable messages that not all instances have handled")
                        .register(registry));
        beans.getBeanProvider(InstanceCoordinator.class)
                .ifUnique(coordinator -> beans.getBean(ElectionMeters.class).bindTo(registry, coordinator));
    }

    /** The other instances that are listed. Workers come and go, and have no meters of their own. */
    private static List<String> otherMembers(CoordinationProperties properties, OwnProcess own) {
        return properties.peers().members().keySet().stream()
                .filter(node -> !node.equals(own.nodeId()))
                .sorted()
                .toList();
    }
}
