package io.coordination.spring.autoconfigure;

import io.coordination.durable.DurableListeners;
import io.coordination.job.ScheduledJobs;
import io.coordination.spring.internal.monitoring.PauseActions;
import io.coordination.spring.internal.monitoring.PauseJobEndpoint;
import io.coordination.spring.internal.monitoring.PauseListenerEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;

/**
 * Auto-configuration for the endpoints that pause jobs and listeners, if access to them is enabled. It has the lowest
 * precedence, because a higher one would also move the job auto-configuration earlier.
 */
@AutoConfiguration(after = {JobsAutoConfiguration.class, DurableTopicsAutoConfiguration.class})
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
public final class PauseEndpointsAutoConfiguration {

    @Bean
    @ConditionalOnBean(ScheduledJobs.class)
    @ConditionalOnAvailableEndpoint(PauseJobEndpoint.class)
    PauseJobEndpoint coordinationPauseJobEndpoint(
            ScheduledJobs jobs, ApplicationEventPublisher events, CoordinationProperties properties) {
        return new PauseJobEndpoint(
                PauseActions.of(jobs, events, properties.page().hideData()));
    }

    @Bean
    @ConditionalOnBean(DurableListeners.class)
    @ConditionalOnAvailableEndpoint(PauseListenerEndpoint.class)
    PauseListenerEndpoint coordinationPauseListenerEndpoint(
            DurableListeners listeners, ApplicationEventPublisher events, CoordinationProperties properties) {
        return new PauseListenerEndpoint(
                PauseActions.of(listeners, events, properties.page().hideData()));
    }
}
