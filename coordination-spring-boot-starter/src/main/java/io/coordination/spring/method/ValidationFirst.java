package io.coordination.spring.method;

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
final class ValidationFirst implements BeanPostProcessor {

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (bean instanceof Advised advised && !advised.isFrozen()) {
            List<Advisor> advisors = Arrays.asList(advised.getAdvisors());
            int ours = position(AnnotatedMethodAdvisor.class::isInstance, advisors);
            int validation = position(ValidationFirst::validates, advisors);
            if (ours >= 0 && ours < validation) {
                advised.removeAdvisor(validation);
                advised.addAdvisor(ours, advisors.get(validation));
            }
        }
        return bean;
    }

    private static boolean validates(Advisor advisor) {
        return advisor instanceof DefaultPointcutAdvisor plain
                && plain.getAdvice() instanceof MethodValidationInterceptor;
    }

    /** Returns the index of the first matching advisor, or -1 if there is none. */
    private static int position(Predicate<Advisor> wanted, List<Advisor> advisors) {
        return IntStream.range(0, advisors.size())
                .filter(i -> wanted.test(advisors.get(i)))
                .findFirst()
                .orElse(-1);
    }
}
