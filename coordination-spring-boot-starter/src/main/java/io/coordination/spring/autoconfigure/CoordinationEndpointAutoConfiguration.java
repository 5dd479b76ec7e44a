package io.coordination.spring.autoconfigure;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.channel.Channel;
import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.spring.actuate.CoordinationEndpoint;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.actuate.LockHistory;
import io.coordination.spring.actuate.MessageHistory;
import io.coordination.spring.actuate.MessagesView;
import io.coordination.spring.actuate.OperationHistory;
import io.coordination.spring.actuate.OperationsView;
import io.coordination.spring.actuate.PeerStatus;
import io.coordination.spring.actuate.StatesView;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.spring.internal.monitoring.DataFilter;
import io.coordination.spring.internal.monitoring.ReportSections;
import io.coordination.spring.internal.monitoring.StoredWorkViews;
import io.coordination.state.StateManagers;
import io.coordination.time.TimeSource;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** Auto-configuration for the Actuator endpoint and the history it shows. */
@AutoConfiguration(after = {CoordinationAutoConfiguration.class, CoordinationOperationsAutoConfiguration.class})
@ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnBean(DistributedLockManager.class)
@ConditionalOnAvailableEndpoint(CoordinationEndpoint.class)
public final class CoordinationEndpointAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    LockHistory coordinationLockHistory() {
        return new LockHistory();
    }

    @Bean
    @ConditionalOnMissingBean
    OperationHistory coordinationOperationHistory() {
        return new OperationHistory();
    }

    @Bean
    @ConditionalOnMissingBean
    MessageHistory coordinationMessageHistory(TimeSource time) {
        return new MessageHistory(time);
    }

    @Bean
    @ConditionalOnMissingBean
    CoordinationEndpoint coordinationEndpoint(
            CoordinationNode node,
            DistributedLockManager locks,
            LockHistory history,
            TimeSource time,
            CoordinationProperties properties,
            ApplicationContext context) {
        UsedBeans used = UsedBeans.of(context);
        StoredWorkViews stored =
                new StoredWorkViews(used, time, properties.page().hideData());
        return new CoordinationEndpoint(
                node,
                locks,
                history,
                DataFilter.of(properties.page().hideData()),
                () -> new ReportSections(
                        used.find(PeerStatus.class, Channel.class),
                        used.find(OperationsView.class, AtomicOperationExecutor.class),
                        used.find(MessagesView.class, CrossInstanceSynchronizer.class),
                        used.find(InstanceCoordinator.class),
                        used.find(StatesView.class, StateManagers.class),
                        stored.durable().orElse(null),
                        stored.journal().orElse(null),
                        stored.jobs().orElse(null)));
    }
}
