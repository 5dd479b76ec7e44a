package io.coordination.spring.autoconfigure;

import io.coordination.Transactions;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.channel.Channel;
import io.coordination.connection.ConnectionStateSynchronizer;
import io.coordination.connection.ConnectionsBuilder;
import io.coordination.spring.actuate.StatesView;
import io.coordination.spring.internal.lifecycle.ApplicationEvents;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.spring.internal.link.LinkRuntime;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.state.StateRuntime;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateManagers;
import io.coordination.state.StateObserver;
import io.coordination.work.internal.WorkContext;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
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

    @Bean(destroyMethod = "close")
    @ConditionalOnSingleCandidate(CrossInstanceSynchronizer.class)
    @ConditionalOnMissingBean
    ConnectionStateSynchronizer coordinationConnections(
            CrossInstanceSynchronizer messages,
            StateManagers managers,
            ApplicationEvents events,
            LocalInstance instance,
            LinkRuntime links,
            ObjectProvider<Channel> channel) {
        links.gate.open();
        ConnectionsBuilder builder = new ConnectionsBuilder(instance.id(), messages, managers)
                .timeSource(instance.time())
                .scheduler(instance.scheduler());
        channel.ifUnique(builder::channel);
        ConnectionStateSynchronizer connections = builder.build();
        connections.watch(events::onConnectionChanged);
        return connections;
    }

    @Bean
    @ConditionalOnSingleCandidate(CrossInstanceSynchronizer.class)
    StateRuntime coordinationStateRuntime(ObjectProvider<ConnectionStateSynchronizer> connections, LinkRuntime links) {
        return new StateRuntime(connections::getObject, links.gate);
    }
}
