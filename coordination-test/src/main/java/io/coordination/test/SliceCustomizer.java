package io.coordination.test;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.support.TestPropertySourceUtils;

/** Selects the store for {@link AutoConfigureCoordination}. Spring Boot's {@code @PropertyMapping} has moved between 3.5 and 4. */
record SliceCustomizer() implements ContextCustomizer {

    /** Registered in {@code spring.factories}. */
    static final class Factory implements ContextCustomizerFactory {

        @Override
        public @Nullable ContextCustomizer createContextCustomizer(
                Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
            return TestContextAnnotationUtils.hasAnnotation(testClass, AutoConfigureCoordination.class)
                    ? new SliceCustomizer()
                    : null;
        }
    }

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        if (!TestPropertySourceUtils.convertInlinedPropertiesToMap(configuration.getPropertySourceProperties())
                .containsKey("coordination.store")) {
            TestPropertySourceUtils.addInlinedPropertiesToEnvironment(
                    context, "coordination.store=local", "coordination.peers.enabled=false");
        }
    }
}
