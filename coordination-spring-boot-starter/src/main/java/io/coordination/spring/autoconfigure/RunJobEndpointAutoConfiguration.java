package io.coordination.spring.autoconfigure;

import io.coordination.job.ScheduledJobs;
import io.coordination.spring.actuate.RunJobEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;

/**
 * Auto-configuration for the endpoint that runs a scheduled job, if access to it is enabled. It has the lowest
 * precedence, because a higher one would also move the job auto-configuration earlier.
 */
@AutoConfiguration(after = JobsAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnBean(ScheduledJobs.class)
@ConditionalOnAvailableEndpoint(RunJobEndpoint.class)
public final class RunJobEndpointAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    RunJobEndpoint coordinationRunJobEndpoint(ScheduledJobs jobs, ApplicationEventPublisher events) {
        return new RunJobEndpoint(jobs, events);
    }
}
