package io.coordination.spring.autoconfigure;

import io.coordination.causal.KeptDeadLetters;
import io.coordination.durable.DurableListeners;
import io.coordination.spring.actuate.DeadLettersEndpoint;
import io.coordination.spring.actuate.DurableActions;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;

/** Auto-configuration for the dead letter endpoint. Applies if access to the endpoint is enabled. */
@AutoConfiguration(after = CoordinationMessagesAutoConfiguration.class)
@ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnBean(KeptDeadLetters.class)
@ConditionalOnAvailableEndpoint(DeadLettersEndpoint.class)
public final class DeadLettersEndpointAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    DeadLettersEndpoint coordinationDeadLettersEndpoint(
            KeptDeadLetters deadLetters,
            ApplicationEventPublisher events,
            ObjectProvider<DurableListeners> durable,
            CoordinationProperties properties) {
        DurableListeners listeners = durable.getIfUnique();
        return new DeadLettersEndpoint(
                deadLetters,
                events,
                listeners == null
                        ? null
                        : new DurableActions(
                                listeners, events, properties.page().hideData()));
    }
}
