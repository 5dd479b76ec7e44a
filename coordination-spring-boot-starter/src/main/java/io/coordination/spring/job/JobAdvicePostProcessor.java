package io.coordination.spring.job;

import io.coordination.Internal;
import io.coordination.annotation.SchedulerLock;
import io.coordination.spring.internal.annotation.AnnotationIndex;
import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.Pointcut;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.KotlinDetector;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;

/**
 * Propagates the {@link ScheduledCall} of a job to another thread or into a publisher. Its advice is placed directly
 * after the {@code @Async} advice and before all other advice, so that a retry belongs to the same run and a skipped
 * call is detected. An advice order cannot express this position.
 *
 * @hidden
 */
@Internal
public final class JobAdvicePostProcessor implements BeanPostProcessor {

    private static final List<String> LOCK_ANNOTATIONS =
            List.of(SchedulerLock.class.getName(), "net.javacrumbs.shedlock.spring.annotation.SchedulerLock");

    /** Shared, because Spring reuses a proxy class only if the pointcuts are equal. */
    private static final Pointcut POINTCUT = new StaticMethodMatcherPointcut() {
        @Override
        public boolean matches(Method method, Class<?> targetClass) {
            if (method.getParameterCount() > (KotlinDetector.isSuspendingFunction(method) ? 1 : 0)) {
                return false;
            }
            MergedAnnotations annotations = MergedAnnotations.from(
                    AopUtils.getMostSpecificMethod(method, targetClass), SearchStrategy.TYPE_HIERARCHY);
            return (annotations.isPresent(Scheduled.class) || annotations.isPresent(Schedules.class))
                    && LOCK_ANNOTATIONS.stream().anyMatch(annotations::isPresent);
        }
    };

    private final Supplier<ScheduledCalls> calls;

    /** Creates the post-processor. The supplier is not used until the first job is called. */
    public JobAdvicePostProcessor(Supplier<ScheduledCalls> calls) {
        this.calls = calls;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Advised outermost
                && outermost.getTargetClass() != null
                && AnnotationIndex.contains(AopProxyUtils.ultimateTargetClass(bean), List.of(Scheduled.class))
                && AopUtils.canApply(POINTCUT, AopProxyUtils.ultimateTargetClass(bean))) {
            advise(outermost);
        }
        return bean;
    }

    private void advise(Advised outermost) {
        Advised proxy = outermost;
        int position = 0;
        for (Object current = outermost;
                current instanceof Advised inner;
                current = AopProxyUtils.getSingletonTarget(inner)) {
            Advisor[] advisors = inner.getAdvisors();
            for (int i = 0; i < advisors.length; i++) {
                if (advisors[i] instanceof AsyncAnnotationAdvisor) {
                    proxy = inner;
                    position = i + 1;
                }
            }
        }
        if (!proxy.isFrozen()) {
            proxy.addAdvisor(position, new DefaultPointcutAdvisor(POINTCUT, (MethodInterceptor) this::propagateCall));
        }
    }

    private @Nullable Object propagateCall(MethodInvocation invocation) throws Throwable {
        ScheduledMethod method = ScheduledMethod.of(invocation);
        Object result = calls.get().resume(method, invocation);
        return result != null && method.isReactive() ? JobPublishers.mark(result, method, calls.get()) : result;
    }
}
