package io.coordination.spring.autoconfigure;

import io.coordination.journal.DurableOperations;
import io.coordination.spring.actuate.StuckOperationsEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration for the endpoint that retries and resolves stuck durable operations, if access to it is enabled.
 */
@AutoConfiguration(after = DurableOperationsAutoConfiguration.class)
@ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnBean(DurableOperations.class)
@ConditionalOnAvailableEndpoint(StuckOperationsEndpoint.class)
public final class StuckOperationsEndpointAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    StuckOperationsEndpoint coordinationStuckOperationsEndpoint(
            DurableOperations operations, ApplicationEventPublisher events, CoordinationProperties properties) {
        return new StuckOperationsEndpoint(operations, events, properties.page().hideData());
    }
}
