package io.coordination.spring.autoconfigure;

import io.coordination.channel.Channel;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.actuate.LockHistory;
import io.coordination.spring.actuate.OperationHistory;
import io.coordination.spring.autoconfigure.internal.startup.ConditionalOnJson;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.message.JsonLibrary;
import io.coordination.spring.page.ActivityCounters;
import io.coordination.spring.page.ActivitySampler;
import io.coordination.spring.page.CoordinationPageEndpoint;
import io.coordination.spring.page.OpenTransactions;
import io.coordination.spring.page.Timeline;
import io.coordination.spring.page.UnavailablePage;
import io.coordination.time.TimeSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * Auto-configuration for the dashboard that shows all instances. It applies only if the application exposes the
 * dashboard's endpoint.
 */
@AutoConfiguration(after = {CoordinationAutoConfiguration.class, CoordinationEndpointAutoConfiguration.class})
@ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnSingleCandidate(DistributedLockManager.class)
@ConditionalOnAvailableEndpoint(endpoint = CoordinationPageEndpoint.class, exposure = EndpointExposure.WEB)
public final class CoordinationPageAutoConfiguration {
    @Bean
    @ConditionalOnJson({JsonLibrary.JACKSON_3, JsonLibrary.JACKSON_2})
    static OpenTransactions coordinationOpenTransactions() {
        return new OpenTransactions();
    }

    @Bean
    @ConditionalOnJson({JsonLibrary.JACKSON_3, JsonLibrary.JACKSON_2})
    Timeline coordinationTimeline(CoordinationProperties properties, TimeSource time) {
        return new Timeline(properties.page(), time);
    }

    /** The dashboard shares this history with the {@code coordination} endpoint, which may be disabled. */
    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnJson({JsonLibrary.JACKSON_3, JsonLibrary.JACKSON_2})
    LockHistory coordinationLockHistory() {
        return new LockHistory();
    }

    /** The search also finds operations that have ended. */
    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnJson({JsonLibrary.JACKSON_3, JsonLibrary.JACKSON_2})
    OperationHistory coordinationOperationHistory() {
        return new OperationHistory();
    }

    @Bean
    @ConditionalOnJson({JsonLibrary.JACKSON_3, JsonLibrary.JACKSON_2})
    ActivityCounters coordinationActivityCounters() {
        return new ActivityCounters();
    }

    @Bean
    @ConditionalOnJson({JsonLibrary.JACKSON_3, JsonLibrary.JACKSON_2})
    ActivitySampler coordinationActivitySampler(
            ActivityCounters counters, BeanFactory beans, LocalInstance localInstance) {
        return new ActivitySampler(counters, beans, localInstance.time(), localInstance.scheduler());
    }

    @Bean
    @ConditionalOnJson({JsonLibrary.JACKSON_3, JsonLibrary.JACKSON_2})
    @Lazy(false)
    CoordinationPageEndpoint coordinationPageEndpoint(
            CoordinationProperties properties,
            LocalInstance localInstance,
            ApplicationContext context,
            ObjectProvider<Channel> channel,
            Timeline timeline) {
        return new CoordinationPageEndpoint(
                localInstance.nodeId(), properties.page(), context, channel.getIfUnique(), timeline);
    }

    @Bean
    @Lazy(false)
    @ConditionalOnJson(JsonLibrary.NONE)
    UnavailablePage coordinationUnavailablePage() {
        return new UnavailablePage();
    }
}
