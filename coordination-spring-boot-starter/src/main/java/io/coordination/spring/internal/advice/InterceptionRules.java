package io.coordination.spring.internal.advice;

import io.coordination.spring.internal.annotation.AnnotatedBean;
import io.coordination.spring.internal.annotation.ProxyMethod;
import java.io.Closeable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.config.AopConfigUtils;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyConfig;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.Aware;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Checks whether Spring's proxies can intercept a method. */
record InterceptionRules(ConfigurableListableBeanFactory beans) {

    /** The name of the singleton in which Spring tracks the beans that a test overrides. */
    private static final String BEAN_OVERRIDE_REGISTRY =
            "org.springframework.test.context.bean.override.internalBeanOverrideRegistry";

    /** Returns the reason why calls to the method bypass the advice, or null if they are intercepted. */
    public @Nullable String findProblem(Method method, AnnotatedBean annotated) {
        int modifiers = method.getModifiers();
        if (Modifier.isPrivate(modifiers)) {
            return "a private method cannot be intercepted. Make it public.";
        }
        if (Modifier.isStatic(modifiers)) {
            return "a static method cannot be intercepted. Make it an instance method.";
        }
        Class<?> targetClass = annotated.type();
        Object bean = annotated.instance();
        if (bean != null && !mayHaveAdvice(bean)) {
            if (beans.containsSingleton(BEAN_OVERRIDE_REGISTRY)) {
                // The bean may have been overridden, for example by @TestBean, in which case Spring creates no proxy
                return null;
            }
            if (AopUtils.isJdkDynamicProxy(bean) && !AnnotatedMethods.isCandidate(bean.getClass())) {
                return "the bean is a proxy that hides this method from the advice. Move the annotation to the interface,"
                        + " or make the target of the proxy a bean.";
            }
            // Prefer the more specific cause if the class or method is final
            String classProblem = findClassProxyProblem(method, targetClass);
            return classProblem != null
                    ? classProblem
                    : "the bean has no proxy with the advice, because it was created before proxies"
                            + " could be applied. Do not inject it into a BeanPostProcessor or into a dependency"
                            + " of one, or inject it lazily with an ObjectProvider.";
        }
        boolean usesJdkProxy =
                bean == null ? isProxiedByInterfaces(targetClass, annotated.name()) : AopUtils.isJdkDynamicProxy(bean);
        return usesJdkProxy
                ? findInterfaceProxyProblem(method, targetClass)
                : findClassProxyProblem(method, targetClass);
    }

    /** Also returns true for an opaque proxy, which does not expose its advisors. */
    private static boolean mayHaveAdvice(@Nullable Object bean) {
        return bean instanceof Advised advised
                ? Arrays.stream(advised.getAdvisors()).anyMatch(AnnotatedMethodAdvisor.class::isInstance)
                        || mayHaveAdvice(AopProxyUtils.getSingletonTarget(bean))
                : AopUtils.isAopProxy(bean);
    }

    private static @Nullable String findClassProxyProblem(Method method, Class<?> targetClass) {
        if (Modifier.isFinal(method.getModifiers())) {
            return "a final method cannot be intercepted. Remove final.";
        }
        if (Modifier.isFinal(targetClass.getModifiers())) {
            return "the class is final, so its methods cannot be intercepted. Remove final, or let it implement an"
                    + " interface with this method and set spring.aop.proxy-target-class to false.";
        }
        return null;
    }

    private static @Nullable String findInterfaceProxyProblem(Method method, Class<?> targetClass) {
        if (method.getDeclaringClass().isInterface()
                || ProxyMethod.findInInterfaces(
                                ClassUtils.getAllInterfacesForClassAsSet(targetClass), method, targetClass)
                        != null) {
            return null;
        }
        return "the bean has an interface-based proxy, and none of its interfaces declares this method."
                + " Add the method to an interface, or set spring.aop.proxy-target-class to true.";
    }

    private boolean isProxiedByInterfaces(Class<?> targetClass, String beanName) {
        if (targetClass.isInterface() || ProxyMethod.isGeneratedImplementation(targetClass)) {
            return true;
        }
        if (AutoProxyUtils.shouldProxyTargetClass(beans, beanName)
                || beans.getBean(AopConfigUtils.AUTO_PROXY_CREATOR_BEAN_NAME, ProxyConfig.class)
                        .isProxyTargetClass()) {
            return false;
        }
        return ClassUtils.getAllInterfacesForClassAsSet(targetClass).stream()
                .anyMatch(InterceptionRules::isBusinessInterface);
    }

    private static boolean isBusinessInterface(Class<?> type) {
        return type.getMethods().length > 0
                && !Set.of(InitializingBean.class, DisposableBean.class, AutoCloseable.class, Closeable.class)
                        .contains(type)
                && !Aware.class.isAssignableFrom(type);
    }
}
