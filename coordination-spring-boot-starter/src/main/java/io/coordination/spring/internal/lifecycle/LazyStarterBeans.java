package io.coordination.spring.internal.lifecycle;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/** Makes the starter's beans lazy, for {@code coordination.on-demand}. Those that act by themselves stay eager. */
public final class LazyStarterBeans implements BeanFactoryPostProcessor {

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        for (String name : beans.getBeanDefinitionNames()) {
            if (StarterBeans.contains(beans, name)
                    && beans.getBeanDefinition(name) instanceof AbstractBeanDefinition definition
                    && definition.getLazyInit() == null
                    && !actsByItself(beans.getType(name, false))) {
                definition.setLazyInit(true);
            }
        }
    }

    private static boolean actsByItself(@Nullable Class<?> type) {
        return type == null
                || Stream.of(SmartInitializingSingleton.class, SmartLifecycle.class, ApplicationListener.class)
                        .anyMatch(eager -> eager.isAssignableFrom(type));
    }
}
