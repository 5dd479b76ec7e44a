package io.coordination.spring.internal.lifecycle;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/**
 * Finds the beans of the features that the application uses. The starter's beans are lazy, and a feature is in use once its
 * bean has been created. Thread-safe.
 */
public final class UsedBeans implements BeanFactoryPostProcessor, BeanPostProcessor {

    private final BeanFactory beans;

    /** Null if every feature is in use. */
    private final @Nullable ConfigurableListableBeanFactory lazyBeans;

    // Guarded by itself
    private final List<Request<?>> requests = new ArrayList<>();

    private record Request<T>(Class<T> type, Consumer<? super T> action) {

        void run(Object bean) {
            action.accept(type.cast(bean));
        }
    }

    private UsedBeans(BeanFactory beans, @Nullable ConfigurableListableBeanFactory lazyBeans) {
        this.beans = beans;
        this.lazyBeans = lazyBeans;
    }

    /** Returns a post processor, which must become a bean. */
    public static UsedBeans onDemand(ConfigurableListableBeanFactory beans) {
        return new UsedBeans(beans, beans);
    }

    /** Returns a view in which every feature is in use. */
    public static UsedBeans all(BeanFactory beans) {
        return new UsedBeans(beans, null);
    }

    /** Returns the view that the application's properties select. */
    public static UsedBeans of(BeanFactory beans) {
        // A parent context may have its own
        return beans.getBeanProvider(UsedBeans.class).stream()
                .filter(used -> used.isFor(beans))
                .findAny()
                .orElseGet(() -> all(beans));
    }

    private boolean isFor(BeanFactory factory) {
        return beans.equals(
                factory instanceof ApplicationContext context ? context.getAutowireCapableBeanFactory() : factory);
    }

    public boolean isUsed(Class<?> type) {
        return lazyBeans == null
                || Stream.of(lazyBeans.getBeanNamesForType(type)).anyMatch(lazyBeans::containsSingleton);
    }

    /** Returns the bean of this type, or null if it is not in use or not unique. */
    public <T> @Nullable T find(Class<T> type) {
        return find(type, type);
    }

    /** Returns a bean that belongs to another one, such as its view. Returns null unless that feature is in use. */
    public <T> @Nullable T find(Class<T> type, Class<?> feature) {
        return isUsed(feature) ? beans.getBeanProvider(type).getIfUnique() : null;
    }

    /** Returns the beans of this type that are in use. */
    public <T> List<T> findAll(Class<T> type) {
        return lazyBeans == null
                ? beans.getBeanProvider(type).stream().toList()
                : Stream.of(lazyBeans.getBeanNamesForType(type))
                        .filter(lazyBeans::containsSingleton)
                        .map(name -> beans.getBean(name, type))
                        .toList();
    }

    /**
     * Passes the bean of this type to an action, now or when it is created. The action must not look up that bean or one that depends on it.
     */
    public <T> void whenUsed(Class<T> type, Consumer<? super T> action) {
        if (!isUsed(type)) {
            synchronized (requests) {
                requests.add(new Request<>(type, action));
            }
        } else {
            beans.getBeanProvider(type).ifUnique(action::accept);
        }
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        List<Request<?>> due = new ArrayList<>();
        synchronized (requests) {
            requests.removeIf(request -> request.type().isInstance(bean) && due.add(request));
        }
        due.forEach(request -> request.run(bean));
        return bean;
    }

    /** Makes the beans of the starter lazy, except those that act by themselves. */
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
        for (String name : factory.getBeanDefinitionNames()) {
            if (StarterBeans.contains(factory, name)
                    && factory.getBeanDefinition(name) instanceof AbstractBeanDefinition definition
                    && definition.getLazyInit() == null
                    && !actsByItself(factory.getType(name, false))) {
                definition.setLazyInit(true);
            }
        }
    }

    private static boolean actsByItself(@Nullable Class<?> type) {
        return type == null
                || Stream.of(SmartInitializingSingleton.class, FeatureRuntime.class, ApplicationListener.class)
                        .anyMatch(eager -> eager.isAssignableFrom(type));
    }

    /** Returns a gate that opens when the application uses the bean of this type. */
    public StartGate gateFor(Class<?> type) {
        StartGate gate = new StartGate();
        // There may be several beans of the type
        if (isUsed(type)) {
            gate.open();
        } else {
            whenUsed(type, bean -> gate.open());
        }
        return gate;
    }
}
