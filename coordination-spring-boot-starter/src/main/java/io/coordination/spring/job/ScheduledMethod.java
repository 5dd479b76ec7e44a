package io.coordination.spring.job;

import io.coordination.Internal;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Set;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ClassUtils;

/**
 * A method annotated with {@code @Scheduled}.
 *
 * @param target the bean behind all proxies
 * @param method the method of the target class
 * @hidden
 */
@Internal
public record ScheduledMethod(Object target, Method method) {

    static ScheduledMethod of(Object bean, Method method) {
        Object target = bean;
        for (Object inner = bean; inner != null; inner = AopProxyUtils.getSingletonTarget(inner)) {
            target = inner;
        }
        return new ScheduledMethod(target, AopUtils.getMostSpecificMethod(method, AopUtils.getTargetClass(target)));
    }

    static ScheduledMethod of(MethodInvocation invocation) {
        return of(Objects.requireNonNull(invocation.getThis()), invocation.getMethod());
    }

    /** {@return the class of the target} */
    public Class<?> targetClass() {
        return ClassUtils.getUserClass(AopUtils.getTargetClass(target));
    }

    /**
     * Returns whether the method is {@code @Async}, in which case the call continues on another thread before it
     * acquires its lock.
     */
    boolean isAsync() {
        return AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(targetClass(), Async.class);
    }

    /**
     * {@return whether Spring subscribes to the method's result for each scheduled execution instead of calling the
     * method}
     */
    public boolean isReactive() {
        return KotlinDetector.isSuspendingFunction(method)
                || Set.of("reactor.core.publisher.Mono", "reactor.core.publisher.Flux", "kotlinx.coroutines.flow.Flow")
                        .contains(method.getReturnType().getName());
    }

    /** Beans are compared by identity. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ScheduledMethod that && target == that.target && method.equals(that.method);
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(target) * 31 + method.hashCode();
    }

    @Override
    public String toString() {
        return targetClass().getSimpleName() + "." + method.getName();
    }
}
