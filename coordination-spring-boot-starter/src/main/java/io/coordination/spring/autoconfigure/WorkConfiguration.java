package io.coordination.spring.autoconfigure;

import io.coordination.ContextPropagator;
import io.coordination.causal.internal.Messaging;
import io.coordination.spring.internal.context.PropagatingContext;
import io.coordination.spring.internal.context.WorkObservations;
import io.coordination.work.internal.TypePolicy;
import io.coordination.work.internal.WorkContext;
import io.micrometer.observation.ObservationRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.function.SingletonSupplier;

/** The rules for types, and the context that travels with messages and durable operations. */
@Configuration(proxyBeanMethods = false)
final class WorkConfiguration {

    private static final String OBSERVATION_REGISTRY = "io.micrometer.observation.ObservationRegistry";

    @Bean
    TypePolicy coordinationTypePolicy(CoordinationProperties properties) {
        return new TypePolicy(properties.strictTypes());
    }

    @Bean
    Messaging coordinationMessaging(TypePolicy policy, WorkContext context) {
        return new Messaging(policy, context);
    }

    private static WorkContext propagating(ObjectProvider<ContextPropagator> propagators) {
        return new PropagatingContext(
                SingletonSupplier.of(() -> propagators.orderedStream().toList())::obtain);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = OBSERVATION_REGISTRY)
    static class Observed {

        @Bean
        WorkObservations coordinationWorkContext(
                ObjectProvider<ContextPropagator> propagators, ObjectProvider<ObservationRegistry> registry) {
            return new WorkObservations(
                    propagating(propagators), () -> registry.getIfUnique(() -> ObservationRegistry.NOOP));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingClass(OBSERVATION_REGISTRY)
    static class NotObserved {

        @Bean
        WorkContext coordinationWorkContext(ObjectProvider<ContextPropagator> propagators) {
            return propagating(propagators);
        }
    }
}
