package io.coordination.spring.internal.cache;

import io.coordination.spring.internal.cache.CacheManagerAdvice.Manager;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.target.SingletonTargetSource;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.core.NativeDetector;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Decorates cache managers and Spring's cache interceptor, and observes transaction managers. */
public final class CachePostProcessor
        implements SmartInstantiationAwareBeanPostProcessor, PriorityOrdered, SmartInitializingSingleton {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.cache");

    private final CoordinatedCaches caches;
    private final ConfigurableListableBeanFactory beans;
    private final List<Manager> managers = new CopyOnWriteArrayList<>();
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
            // A native image has only the proxy that was created for the declared type
            Class<?> type = NativeDetector.inNativeImage() ? declaredManagerType(name) : bean.getClass();
            ProxyFactory factory = proxyFactoryFor(type);
            factory.setTargetSource(new SingletonTargetSource(bean) {
                @Override
                public Class<?> getTargetClass() {
                    return type;
                }
            });
            CacheManagerAdvice advice = new CacheManagerAdvice(manager, caches);
            factory.addAdvice(advice);
            CacheManager proxy = (CacheManager) factory.getProxy(beans.getBeanClassLoader());
            if (beans.containsBeanDefinition(name)
                    && beans.getBeanDefinition(name).isSingleton()) {
                managers.add(new Manager(proxy, advice));
            }
            return proxy;
        } else if (bean.getClass() == CacheInterceptor.class) {
            CacheInterceptor replacement = new CoordinatedCacheInterceptor((CacheInterceptor) bean, caches, managers);
            replacement.setBeanFactory(beans);
            return replacement;
        } else if (bean instanceof Cache cache && caches.isSelected(cache.getName()) && !caches.isDecorated(cache)) {
            boolean hasOnlyInterface = declaredType(name).resolve() == Cache.class;
            Cache decorated = caches.expose(cache.getName(), cache);
            Object replacement =
                    hasOnlyInterface || decorated == cache ? decorated : new CacheBeanProxy(cache, decorated).create();
            if (replacement != null) {
                return replacement;
            }
            selectedCacheBeans.add(name);
        } else if (bean instanceof CacheAspectSupport) {
            problems.add("The bean " + name + " must be Spring's own CacheInterceptor, but is a "
                    + bean.getClass().getName()
                    + ". Use @EnableCaching in its proxy mode, and customize it with a CachingConfigurer.");
        }
        return bean;
    }

    private ResolvableType declaredType(String name) {
        return beans.containsBeanDefinition(name)
                ? beans.getMergedBeanDefinition(name).getResolvableType()
                : ResolvableType.NONE;
    }

    private Class<?> declaredManagerType(String name) {
        ResolvableType declared = declaredType(name);
        return Stream.<Class<?>>of(
                        declared.toClass(),
                        declared.as(FactoryBean.class).getGeneric(0).toClass())
                .filter(CacheManager.class::isAssignableFrom)
                .findFirst()
                .orElse(CacheManager.class);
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

    /** Reports all unsupported caches that a manager, an annotation or the configuration names. */
    @Override
    public void afterSingletonsInstantiated() {
        Set<String> known = new TreeSet<>();
        for (Manager bean : managers) {
            CacheManager manager = bean.proxy();
            attempt(() -> {
                known.addAll(manager.getCacheNames());
                List.copyOf(manager.getCacheNames()).forEach(name -> check(() -> manager, name));
            });
        }
        forEachOperation(operation -> operation.getCacheNames().forEach(name -> {
            String manager = operation.getCacheManager();
            if (known.add(name) && operation.getCacheResolver().isEmpty()) {
                check(() -> manager.isEmpty() ? defaultManager() : beans.getBean(manager, CacheManager.class), name);
            }
        }));
        Set<String> unknown = new TreeSet<>(caches.names);
        unknown.removeIf(name -> known.contains(name) || name.equals(CoordinatedCaches.ALL));
        unknown.forEach(name -> check(this::defaultManager, name));
        selectedCacheBeans.forEach(this::checkInjections);
        problems.addAll(caches.regions.problems);
        if (!problems.isEmpty()) {
            throw caches.invalidNames(String.join("\n", problems));
        } else if (!unknown.isEmpty()) {
            log.warn(
                    "{} lists {}, but the annotations and cache managers only name {}. Check the spelling, unless this instance creates these caches later or does not use them.",
                    CoordinatedCaches.PROPERTY,
                    unknown,
                    known);
        }
    }

    private CacheManager defaultManager() {
        Assert.state(
                managers.size() == 1 || beans.getBeanNamesForType(CachingConfigurer.class).length == 0,
                "A CachingConfigurer may choose another manager.");
        return beans.getBean(CacheManager.class);
    }

    private void check(Supplier<CacheManager> manager, String name) {
        attempt(() -> {
            Cache cache = caches.isSelected(name) ? manager.get().getCache(name) : null;
            if (cache != null && caches.decorate(name, cache) instanceof CoordinatedCache coordinated) {
                coordinated.region();
            }
        });
    }

    private static void attempt(Runnable check) {
        try {
            check.run();
        } catch (RuntimeException failure) {
            log.debug("A cache is checked at its first use, because it may need a tenant or a request", failure);
        }
    }

    private void checkInjections(String cacheBean) {
        for (String user : beans.getDependentBeans(cacheBean)) {
            if (beans.containsBean(user) && !beans.isTypeMatch(user, CacheManager.class)) {
                problems.add(
                        "The bean " + user + " must not inject the cache " + cacheBean
                                + ", because its evictions would stay on this instance. Give the @Bean method of the cache the return type Cache.");
            }
        }
    }

    private void forEachOperation(Consumer<CacheOperation> action) {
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
                                .forEach(action));
            }
        }
    }
}
