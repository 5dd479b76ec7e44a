package io.coordination.spring.internal.advice;

import io.coordination.annotation.WithLock;
import io.coordination.spring.internal.annotation.Mocks;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.Pointcut;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcut;

/**
 * The advisor for methods that are annotated or meta-annotated with {@code @WithLock}, {@code @AtomicOperation} or
 * {@code @LeaderOnly}. A single advisor handles all three, because they interact when used on the same method.
 */
public final class AnnotatedMethodAdvisor extends DefaultPointcutAdvisor {

    private static final long serialVersionUID = 1L;

    /** Shared, because Spring reuses a proxy class only if the pointcuts are equal. */
    private static final Pointcut POINTCUT = new InterceptedMethodsPointcut();

    public AnnotatedMethodAdvisor(Supplier<AnnotatedMethods> methods) {
        super(POINTCUT, (MethodInterceptor) invocation -> Mocks.isMock(invocation.getThis())
                ? invocation.proceed()
                : methods.get().resolveCall(invocation).run(invocation));
        setOrder(WithLock.ORDER);
    }

    /** A custom pointcut, because Spring's annotation pointcut does not find repeated annotations. */
    private static final class InterceptedMethodsPointcut extends StaticMethodMatcherPointcut {
        InterceptedMethodsPointcut() {
            setClassFilter(AnnotatedMethods::isCandidate);
        }

        @Override
        public boolean matches(Method method, Class<?> targetClass) {
            if (AnnotatedMethods.isIntercepted(method)) {
                return true;
            }
            Method specificMethod =
                    Proxy.isProxyClass(targetClass) ? method : AopUtils.getMostSpecificMethod(method, targetClass);
            return !specificMethod.equals(method) && AnnotatedMethods.isIntercepted(specificMethod);
        }
    }
}
