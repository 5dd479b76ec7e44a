package io.coordination.spring.autoconfigure;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Fence;
import io.coordination.spring.actuate.LockReleaseEndpoint;
import io.coordination.spring.internal.monitoring.DataFilter;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;

/** Auto-configuration for the endpoint that releases locks. Applies if access to the endpoint is enabled. */
@AutoConfiguration(after = {CoordinationAutoConfiguration.class, JdbcFencingAutoConfiguration.class})
@ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnBean(DistributedLockManager.class)
@ConditionalOnAvailableEndpoint(LockReleaseEndpoint.class)
public final class LockReleaseEndpointAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    LockReleaseEndpoint coordinationLockReleaseEndpoint(
            DistributedLockManager locks,
            ObjectProvider<Fence> fences,
            ApplicationEventPublisher events,
            CoordinationProperties properties) {
        return new LockReleaseEndpoint(
                locks,
                fences.orderedStream().toList(),
                events,
                DataFilter.of(properties.page().hideData()));
    }
}
