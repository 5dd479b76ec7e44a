package io.coordination.spring.autoconfigure;

import io.coordination.durable.DurableListeners;
import io.coordination.election.InstanceCoordinator;
import io.coordination.job.ScheduledJobs;
import io.coordination.journal.DurableOperations;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.actuate.CoordinationEndpoint;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.actuate.DurableView;
import io.coordination.spring.actuate.JobsView;
import io.coordination.spring.actuate.JournalView;
import io.coordination.spring.actuate.LockHistory;
import io.coordination.spring.actuate.MessageHistory;
import io.coordination.spring.actuate.MessagesView;
import io.coordination.spring.actuate.OperationHistory;
import io.coordination.spring.actuate.OperationsView;
import io.coordination.spring.actuate.PeerStatus;
import io.coordination.spring.actuate.StatesView;
import io.coordination.time.TimeSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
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
            ObjectProvider<PeerStatus> peers,
            ObjectProvider<OperationsView> operations,
            ObjectProvider<MessagesView> messages,
            ObjectProvider<InstanceCoordinator> coordinators,
            ObjectProvider<StatesView> states,
            ObjectProvider<DurableListeners> durable,
            ObjectProvider<DurableOperations> durableOperations,
            ObjectProvider<ScheduledJobs> scheduledJobs,
            TimeSource time,
            CoordinationProperties properties) {
        DurableListeners listeners = durable.getIfUnique();
        DurableOperations journal = durableOperations.getIfUnique();
        ScheduledJobs jobs = scheduledJobs.getIfUnique();
        boolean hideData = properties.page().hideData();
        return new CoordinationEndpoint(
                node,
                locks,
                history,
                peers.getIfAvailable(),
                operations.getIfAvailable(),
                messages.getIfAvailable(),
                coordinators.getIfUnique(),
                states.getIfAvailable(),
                listeners == null ? null : new DurableView(listeners, time, hideData),
                journal == null ? null : new JournalView(journal, time, hideData),
                jobs == null ? null : new JobsView(jobs, time, hideData));
    }
}
