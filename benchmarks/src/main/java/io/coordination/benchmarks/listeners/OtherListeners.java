package io.coordination.benchmarks.listeners;

import io.coordination.annotation.CausalListener;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;
import org.springframework.modulith.events.ApplicationModuleListener;

/** Adds listeners that wait for refunds, and so do not want the orders. */
final class OtherListeners implements BeanDefinitionRegistryPostProcessor, EnvironmentAware {

    static final int COUNT = 47;

    record Refund(long order) {}

    static class OfTopic {
        @CausalListener(topic = DurableTopic.NAME, oncePerApplication = true)
        void on(Refund refund) {
            throw new IllegalStateException("No refund is published.");
        }
    }

    static class OfModulith {
        @ApplicationModuleListener
        public void on(Refund refund) {
            throw new IllegalStateException("No refund is published.");
        }
    }

    private Class<?> type = OfTopic.class;

    @Override
    public void setEnvironment(Environment environment) {
        type = environment.getProperty(OptionalLibraries.MODULITH, Boolean.class, false)
                ? OfModulith.class
                : OfTopic.class;
    }

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        for (int number = 0; number < COUNT; number++) {
            registry.registerBeanDefinition("refunds" + number, new RootBeanDefinition(type));
        }
    }
}
