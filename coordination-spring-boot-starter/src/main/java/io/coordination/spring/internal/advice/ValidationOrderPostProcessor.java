package io.coordination.spring.internal.advice;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.validation.beanvalidation.MethodValidationInterceptor;

/**
 * Validates the arguments of {@code @Validated} beans before the call waits for a lock. Spring adds validation as the
 * innermost advice. This post-processor is unordered, so it runs after the post-processor that adds the validation.
 */
public final class ValidationOrderPostProcessor implements BeanPostProcessor {

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (bean instanceof Advised advised && !advised.isFrozen()) {
            List<Advisor> advisors = Arrays.asList(advised.getAdvisors());
            int lockAdvisorIndex = indexOf(AnnotatedMethodAdvisor.class::isInstance, advisors);
            int validationAdvisorIndex = indexOf(ValidationOrderPostProcessor::isValidationAdvisor, advisors);
            if (lockAdvisorIndex >= 0 && lockAdvisorIndex < validationAdvisorIndex) {
                advised.removeAdvisor(validationAdvisorIndex);
                advised.addAdvisor(lockAdvisorIndex, advisors.get(validationAdvisorIndex));
            }
        }
        return bean;
    }

    private static boolean isValidationAdvisor(Advisor advisor) {
        return advisor instanceof DefaultPointcutAdvisor pointcutAdvisor
                && pointcutAdvisor.getAdvice() instanceof MethodValidationInterceptor;
    }

    /** Returns the index of the first matching advisor, or -1 if there is none. */
    private static int indexOf(Predicate<Advisor> predicate, List<Advisor> advisors) {
        return IntStream.range(0, advisors.size())
                .filter(i -> predicate.test(advisors.get(i)))
                .findFirst()
                .orElse(-1);
    }
}
