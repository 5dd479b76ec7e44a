package io.coordination.test.competition;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * Adds the other instance to an application under test. All customizers of this type are equal, so that tests can share
 * their application context.
 */
record OtherInstanceCustomizer() implements ContextCustomizer {

    /** Creates the customizer for annotated tests. Registered in {@code spring.factories}. */
    static final class Factory implements ContextCustomizerFactory {

        @Override
        public @Nullable ContextCustomizer createContextCustomizer(
                Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
            return TestContextAnnotationUtils.hasAnnotation(testClass, WithOtherInstance.class)
                    ? new OtherInstanceCustomizer()
                    : null;
        }
    }

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        // The instances listed for production do not exist in a test, and coordinated caches refuse to start without
        // links.
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource(
                        "otherInstance", Map.of("coordination.peers.enabled", false, "coordination.caches.names", "")));
        new AnnotatedBeanDefinitionReader((BeanDefinitionRegistry) context.getBeanFactory(), context.getEnvironment())
                .register(OtherInstanceConfiguration.class);
    }
}
