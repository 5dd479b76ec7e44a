package io.coordination.spring.method;

import io.coordination.annotation.WithLock;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Supplier;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.Pointcut;
import org.springframework.aop.support.AbstractPointcutAdvisor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcut;

/**
 * The advice around methods that have {@code @WithLock}, {@code @AtomicOperation} or {@code @LeaderOnly}, directly or by another annotation. It is one for all of them: on
 * the same method they work together.
 */
final class AnnotatedMethodAdvisor extends AbstractPointcutAdvisor {

    private static final long serialVersionUID = 1L;

    /** Shared, because Spring reuses the class of a proxy only if the pointcuts are equal. */
    private static final Pointcut POINTCUT = new InterceptedMethods();

    private final transient MethodInterceptor advice;

    AnnotatedMethodAdvisor(Supplier<AnnotatedMethods> methods) {
        this.advice = invocation -> Mocks.isMock(invocation.getThis())
                ? invocation.proceed()
                : methods.get().callOf(invocation).run(invocation);
        setOrder(WithLock.ORDER);
    }

    @Override
    public Pointcut getPointcut() {
        return POINTCUT;
    }

    @Override
    public Advice getAdvice() {
        return advice;
    }

    /** Spring's own pointcut for annotations does not find repeated ones. */
    private static final class InterceptedMethods extends StaticMethodMatcherPointcut {
        InterceptedMethods() {
            setClassFilter(AnnotatedMethods::isCandidate);
        }

        @Override
        public boolean matches(Method method, Class<?> targetClass) {
            if (AnnotatedMethods.isIntercepted(method)) {
                return true;
            }
            Method specific =
                    Proxy.isProxyClass(targetClass) ? method : AopUtils.getMostSpecificMethod(method, targetClass);
            return !specific.equals(method) && AnnotatedMethods.isIntercepted(specific);
        }
    }
}
