package io.coordination.spring.method;

import io.coordination.Internal;
import io.coordination.annotation.AtomicOperation;
import io.coordination.journal.DurableOperations;
import io.coordination.spring.internal.advice.AnnotatedMethodAdvisor;
import io.coordination.spring.internal.advice.AnnotatedMethods;
import io.coordination.spring.internal.annotation.AnnotationAttributes;
import io.coordination.spring.internal.annotation.Mocks;
import io.coordination.spring.internal.operation.OwnTransaction;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.function.Supplier;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.Pointcut;
import org.springframework.aop.support.AbstractPointcutAdvisor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;

/**
 * Ties an operation to its method's transaction, and records the success of a durable one there. Unlike {@link AnnotatedMethodAdvisor}, it
 * runs inside that transaction. It has the same order as Spring's transaction advisor, so its bean must be defined
 * after that advisor's bean.
 *
 * @hidden
 */
@Internal
public final class OperationTransactionAdvisor extends AbstractPointcutAdvisor {

    private static final long serialVersionUID = 1L;

    /** Shared, because Spring reuses a proxy class only if the pointcuts are equal. */
    private static final Pointcut POINTCUT = new TransactionalOperationPointcut();

    private final transient MethodInterceptor advice;

    public OperationTransactionAdvisor(Supplier<DurableOperations> durableOperations) {
        this.advice = invocation -> Mocks.isMock(invocation.getThis())
                ? invocation.proceed()
                : OwnTransaction.proceed(invocation, durableOperations.get());
        setOrder(LOWEST_PRECEDENCE);
    }

    @Override
    public Pointcut getPointcut() {
        return POINTCUT;
    }

    @Override
    public Advice getAdvice() {
        return advice;
    }

    /**
     * Also matches non-durable transactional operations, which record the outcome of the durable operations nested in
     * them.
     */
    private static final class TransactionalOperationPointcut extends StaticMethodMatcherPointcut {

        TransactionalOperationPointcut() {
            setClassFilter(AnnotatedMethods::isCandidate);
        }

        @Override
        public boolean matches(Method method, Class<?> targetClass) {
            Method specific = AopUtils.getMostSpecificMethod(method, targetClass);
            AtomicOperation operation =
                    AnnotationAttributes.findAnnotation(specific, AtomicOperation.class, new ArrayList<>());
            return operation != null
                    && (operation.durable()
                            || new AnnotationTransactionAttributeSource(false)
                                    .hasTransactionAttribute(method, targetClass));
        }
    }
}
