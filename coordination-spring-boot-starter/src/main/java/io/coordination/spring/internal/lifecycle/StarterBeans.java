package io.coordination.spring.internal.lifecycle;

import java.util.regex.Pattern;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.type.MethodMetadata;

/** Tells the starter's beans from those of the application. */
public final class StarterBeans {

    private static final String PACKAGE = "io.coordination.spring.";

    /** Imported configuration classes are named after their class. */
    private static final Pattern CONFIGURATION =
            Pattern.compile(Pattern.quote(PACKAGE) + "[\\w.]+Configuration(\\$\\w+)?");

    private StarterBeans() {}

    /** May be false for a bean of the starter, as in an application that was processed ahead of time. */
    public static boolean contains(ListableBeanFactory beans, String name) {
        if (!name.startsWith("coordination")) {
            return CONFIGURATION.matcher(name).matches();
        }
        ListableBeanFactory factory =
                beans instanceof ConfigurableApplicationContext context ? context.getBeanFactory() : beans;
        MethodMetadata method = factory instanceof ConfigurableListableBeanFactory definitions
                        && definitions.containsBeanDefinition(name)
                        && definitions.getBeanDefinition(name) instanceof AnnotatedBeanDefinition definition
                ? definition.getFactoryMethodMetadata()
                : null;
        return method != null
                && CONFIGURATION.matcher(method.getDeclaringClassName()).matches();
    }
}
