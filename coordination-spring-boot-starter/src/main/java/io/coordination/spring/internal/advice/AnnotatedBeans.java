package io.coordination.spring.internal.advice;

import io.coordination.spring.internal.annotation.AnnotatedBean;
import io.coordination.spring.internal.annotation.AnnotationIndex;
import io.coordination.spring.internal.annotation.Mocks;
import io.coordination.spring.internal.annotation.ProxyMethod;
import io.coordination.spring.internal.lifecycle.StarterBeans;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Passes each annotated method of each bean to an {@link AnnotationValidator}, once. That happens at startup, unless
 * only the later creation of a lazy or scoped bean shows its class. Thread-safe.
 */
public final class AnnotatedBeans implements BeanPostProcessor, SmartInitializingSingleton {

    private static final Logger log = LoggerFactory.getLogger(AnnotatedBeans.class);

    private final ConfigurableListableBeanFactory beans;
    private final Supplier<AnnotationValidator> validators;

    private final Map<String, Class<?>> realClasses = new ConcurrentHashMap<>();

    /** Spring does not show whether a factory bean has created its object. */
    private final Map<String, Object> createdSingletons = new ConcurrentHashMap<>();

    /** The methods that have been passed on, by the name of their bean and then by its class. */
    private final Map<String, Map<Class<?>, Set<Method>>> passed = new ConcurrentHashMap<>();

    /** Null until the beans that are known at startup have been checked. */
    private volatile @Nullable AnnotationValidator startup;

    public AnnotatedBeans(ConfigurableListableBeanFactory beans, Supplier<AnnotationValidator> validators) {
        this.beans = beans;
        this.validators = validators;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        Class<?> type = AnnotationIndex.realClass(bean, AnnotatedMethods.ANNOTATIONS);
        if (!isAnnotated(type)
                || bean instanceof FactoryBean
                || !beans.containsBeanDefinition(name)
                || isScopedProxy(name)
                || isProxyOfAnotherBean(bean)) {
            return bean;
        }
        realClasses.put(name, type);
        if (beans.getMergedBeanDefinition(name).isSingleton()) {
            createdSingletons.put(name, bean);
        }
        AnnotationValidator first = startup;
        if (first != null) {
            takeNewMethods(name, type, bean).ifPresent(found -> validators.get().registerLate(found, first));
        }
        return bean;
    }

    @Override
    public void afterSingletonsInstantiated() {
        AnnotationValidator validator = validators.get();
        for (String reference : beans.getBeanNamesForType(Object.class, true, false)) {
            String name = BeanFactoryUtils.transformedBeanName(reference);
            if (!isScopedProxy(name) && !StarterBeans.contains(beans, name)) {
                inspect(name).ifPresent(validator::check);
            }
        }
        // The checks may have created further beans
        startup = validator;
        List.copyOf(realClasses.keySet()).forEach(name -> inspect(name).ifPresent(validator::check));
        validator.finish();
    }

    private Optional<AnnotatedBean> inspect(String name) {
        Object singleton = beans.getSingleton(name);
        Object instance =
                singleton == null || singleton instanceof FactoryBean ? createdSingletons.get(name) : singleton;
        if (instance == null && FactoryCode.createsUndeclaredListener(beans, name)) {
            instance = beans.getBean(name);
        }
        Class<?> type = realClasses.containsKey(name) ? realClasses.get(name) : declaredClass(name);
        return type == null || !isAnnotated(type) ? Optional.empty() : takeNewMethods(name, type, instance);
    }

    private @Nullable Class<?> declaredClass(String name) {
        try {
            Class<?> type = AutoProxyUtils.determineTargetClass(beans, name);
            return type == null ? null : ClassUtils.getUserClass(type);
        } catch (RuntimeException | LinkageError failure) {
            log.debug("The class of the bean {} is unknown until it is created", name, failure);
            return null;
        }
    }

    private Optional<AnnotatedBean> takeNewMethods(String name, Class<?> type, @Nullable Object instance) {
        Map<Class<?>, Set<Method>> byClass = passed.computeIfAbsent(name, unused -> new ConcurrentHashMap<>());
        if (byClass.putIfAbsent(type, Set.of()) != null || Mocks.isMock(ProxyMethod.getUltimateTarget(instance))) {
            return Optional.empty();
        }
        List<Method> methods = new ArrayList<>(AnnotationIndex.find(type, AnnotatedMethods.ANNOTATIONS));
        byClass.values().stream()
                .flatMap(Set::stream)
                .forEach(declared ->
                        methods.removeAll(List.of(declared, AopUtils.getMostSpecificMethod(declared, type))));
        byClass.put(type, Set.copyOf(methods));
        return methods.isEmpty() ? Optional.empty() : Optional.of(new AnnotatedBean(name, type, instance, methods));
    }

    private static boolean isAnnotated(Class<?> type) {
        return AnnotationIndex.contains(type, AnnotatedMethods.ANNOTATIONS);
    }

    /** The annotations apply to the target of a scoped proxy, which is a bean of its own. */
    private boolean isScopedProxy(String name) {
        return beans.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(name));
    }

    private boolean isProxyOfAnotherBean(Object bean) {
        Object target = ProxyMethod.getUltimateTarget(bean);
        return !isAnnotated(bean.getClass())
                && createdSingletons.values().stream()
                        .anyMatch(other -> ProxyMethod.getUltimateTarget(other) == target);
    }
}
