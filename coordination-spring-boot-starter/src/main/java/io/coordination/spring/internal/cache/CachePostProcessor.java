package io.coordination.spring.internal.cache;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Decorates cache managers and Spring's cache interceptor, and observes transaction managers. */
public final class CachePostProcessor
        implements SmartInstantiationAwareBeanPostProcessor, PriorityOrdered, SmartInitializingSingleton {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.cache");

    private final CoordinatedCaches caches;
    private final ConfigurableListableBeanFactory beans;
    private final List<CacheManagerAdvice> managers = new CopyOnWriteArrayList<>();
    private final Set<String> selectedCacheBeans = new CopyOnWriteArraySet<>();
    private final Set<String> problems = new CopyOnWriteArraySet<>();

    public CachePostProcessor(CoordinatedCaches caches, ConfigurableListableBeanFactory beans) {
        this.caches = caches;
        this.beans = beans;
    }

    /** Early, because other post-processors may depend on a manager. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    /** Creates the class of the proxy when the application is processed ahead of time. */
    @Override
    public Class<?> determineBeanType(Class<?> type, String name) {
        return CacheManager.class.isAssignableFrom(type)
                ? proxyFactoryFor(type).getProxyClass(beans.getBeanClassLoader())
                : type;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        caches.transactions.observe(bean);
        if (bean instanceof CacheManager manager) {
            CacheManagerAdvice decorator = new CacheManagerAdvice(manager, caches);
            if (beans.containsBeanDefinition(name)
                    && beans.getBeanDefinition(name).isSingleton()) {
                managers.add(decorator);
            }
            ProxyFactory proxy = proxyFactoryFor(bean.getClass());
            proxy.setTarget(bean);
            proxy.addAdvice(decorator);
            return proxy.getProxy(beans.getBeanClassLoader());
        } else if (bean.getClass() == CacheInterceptor.class) {
            CacheInterceptor replacement = new CoordinatedCacheInterceptor((CacheInterceptor) bean, caches);
            replacement.setBeanFactory(beans);
            return replacement;
        } else if (bean instanceof Cache cache && caches.isUndecorated(cache)) {
            selectedCacheBeans.add(name);
        } else if (bean instanceof CacheAspectSupport) {
            problems.add("The bean " + name + " must be Spring's own CacheInterceptor, but is a "
                    + bean.getClass().getName()
                    + ". Use @EnableCaching in its proxy mode, and customize it with a CachingConfigurer.");
        }
        return bean;
    }

    /** A subclass keeps the injection by class working, but cannot forward a final method. */
    private static ProxyFactory proxyFactoryFor(Class<?> type) {
        ProxyFactory factory = new ProxyFactory();
        factory.setTargetClass(type);
        factory.setInterfaces(ClassUtils.getAllInterfacesForClass(type));
        factory.setProxyTargetClass(!Modifier.isFinal(type.getModifiers())
                && Stream.of(ClassUtils.getUserClass(type).getMethods())
                        .noneMatch(method -> Modifier.isFinal(method.getModifiers())
                                && method.getName().equals("getCache")));
        return factory;
    }

    /** Reports all unsupported caches that exist by now. A later one fails at its first use. */
    @Override
    public void afterSingletonsInstantiated() {
        Set<String> known = new TreeSet<>();
        managers.forEach(manager -> known.addAll(manager.checkCaches(problems::add)));
        selectedCacheBeans.forEach(this::checkInjections);
        if (!problems.isEmpty()) {
            throw caches.invalidNames(String.join("\n", problems));
        }
        if (!caches.names().contains(CoordinatedCaches.ALL) && !known.containsAll(caches.names())) {
            warnAboutUnknownNames(known);
        }
    }

    private void checkInjections(String cacheBean) {
        for (String user : beans.getDependentBeans(cacheBean)) {
            if (beans.containsBean(user) && !beans.isTypeMatch(user, CacheManager.class)) {
                problems.add(
                        "The bean " + user + " must not inject the cache " + cacheBean
                                + ", because its evictions would stay on this instance. Inject the CacheManager, and call getCache.");
            }
        }
    }

    /** Only a warning, because code can ask a manager for any name. */
    private void warnAboutUnknownNames(Set<String> known) {
        CacheOperationSource annotations = new AnnotationCacheOperationSource(false);
        for (String bean : beans.getBeanDefinitionNames()) {
            Object singleton = beans.getSingleton(bean);
            Class<?> type = AopUtils.isAopProxy(singleton) || singleton instanceof FactoryBean
                    ? beans.getType(bean, false)
                    : null;
            if (type != null) {
                Class<?> target = ClassUtils.getUserClass(type);
                ReflectionUtils.doWithMethods(
                        target,
                        method -> Stream.ofNullable(annotations.getCacheOperations(method, target))
                                .flatMap(Collection::stream)
                                .forEach(operation -> known.addAll(operation.getCacheNames())));
            }
        }
        List<String> unknown = caches.names().stream()
                .filter(name -> !known.contains(name))
                .sorted()
                .toList();
        if (!unknown.isEmpty()) {
            log.warn(
                    "{} lists {}, but the annotations and cache managers only name {}. Check the spelling, unless this instance creates these caches later or does not use them.",
                    CoordinatedCaches.PROPERTY,
                    unknown,
                    known);
        }
    }
}
