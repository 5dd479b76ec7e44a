package io.coordination.spring.autoconfigure;

import io.coordination.Transactions;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.channel.Channel;
import io.coordination.connection.ConnectionStateSynchronizer;
import io.coordination.connection.ConnectionsBuilder;
import io.coordination.spring.actuate.StatesView;
import io.coordination.spring.internal.lifecycle.ApplicationEvents;
import io.coordination.spring.internal.lifecycle.CoordinationLifecycle;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateManagers;
import io.coordination.state.StateObserver;
import io.coordination.work.internal.WorkContext;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Auto-configuration for state managers and for the connection state shared by all instances. */
@AutoConfiguration(after = {CoordinationAutoConfiguration.class, CoordinationMessagesAutoConfiguration.class})
public final class CoordinationStateAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    StateManagers coordinationStateManagers(
            LocalInstance instance,
            ObjectProvider<StateObserver> observers,
            ObjectProvider<Transactions> transactions,
            WorkContext workContext,
            Environment environment) {
        StateManagers.Builder builder = StateManagers.builder()
                .timeSource(instance.time())
                .scheduler(instance.scheduler())
                .workContext(workContext);
        transactions.ifUnique(builder::transactions);
        CommonConfiguration.createVirtualThreadExecutor("coordination-state-", environment)
                .ifPresent(builder::workers);
        observers.orderedStream().forEach(builder::observer);
        return builder.build();
    }

    @Bean
    @ConditionalOnMissingBean
    StatesView coordinationStatesView(ObjectProvider<AtomicStateManager<?, ?>> managers, BeanFactory beans) {
        UsedBeans used = UsedBeans.of(beans);
        return StatesView.of(
                () -> managers.orderedStream().toList(), () -> used.find(ConnectionStateSynchronizer.class));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnSingleCandidate(CrossInstanceSynchronizer.class)
    static class Connections {

        @Bean(destroyMethod = "close")
        @ConditionalOnMissingBean
        ConnectionStateSynchronizer coordinationConnections(
                CrossInstanceSynchronizer messages,
                StateManagers managers,
                ApplicationEvents events,
                LocalInstance instance,
                StartGate links,
                ObjectProvider<Channel> channel) {
            links.open();
            ConnectionsBuilder builder = new ConnectionsBuilder(instance.id(), messages, managers)
                    .timeSource(instance.time())
                    .scheduler(instance.scheduler());
            channel.ifUnique(builder::channel);
            ConnectionStateSynchronizer connections = builder.build();
            connections.watch(events::onConnectionChanged);
            return connections;
        }

        @Bean
        CoordinationLifecycle coordinationConnectionsStart(
                ObjectProvider<ConnectionStateSynchronizer> connections, StartGate links, ApplicationContext context) {
            return new CoordinationLifecycle(Phases.CONNECTIONS_START, context)
                    .behind(links)
                    .onEveryStart(() -> connections.getObject().start());
        }

        @Bean
        CoordinationLifecycle coordinationConnectionsEnd(
                ObjectProvider<ConnectionStateSynchronizer> connections, StartGate links, ApplicationContext context) {
            return new CoordinationLifecycle(Phases.CONNECTIONS_END, context)
                    .behind(links)
                    .onClose(() -> {
                        connections.getObject().close();
                        return CompletableFuture.completedFuture(null);
                    });
        }
    }
}
