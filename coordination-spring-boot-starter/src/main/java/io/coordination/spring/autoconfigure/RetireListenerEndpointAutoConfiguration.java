package io.coordination.spring.autoconfigure;

import io.coordination.durable.DurableListeners;
import io.coordination.spring.actuate.DurableActions;
import io.coordination.spring.actuate.RetireListenerEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;

/** Auto-configuration for the endpoint that retires listeners of durable topics, if access to it is enabled. */
@AutoConfiguration(after = DurableTopicsAutoConfiguration.class)
@ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnBean(DurableListeners.class)
@ConditionalOnAvailableEndpoint(RetireListenerEndpoint.class)
public final class RetireListenerEndpointAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    RetireListenerEndpoint coordinationRetireListenerEndpoint(
            DurableListeners listeners, ApplicationEventPublisher events, CoordinationProperties properties) {
        return new RetireListenerEndpoint(
                new DurableActions(listeners, events, properties.page().hideData()));
    }
}
