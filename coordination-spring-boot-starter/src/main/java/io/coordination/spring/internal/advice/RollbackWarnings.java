package io.coordination.spring.internal.advice;

import io.coordination.spring.internal.annotation.AnnotatedBean;
import io.coordination.spring.internal.operation.OperationMethod;
import io.coordination.spring.internal.operation.RollbackMethod;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.util.ClassUtils;

/** Warns about annotations with which a rollback does not agree with the transactions. */
record RollbackWarnings(ConfigurableListableBeanFactory beans, AnnotatedBean bean, String location) {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    private static final List<String> TRANSACTIONAL =
            List.of("org.springframework.transaction.annotation.Transactional", "jakarta.transaction.Transactional");

    void check(OperationMethod operation) {
        RollbackMethod rollback = operation.rollback();
        if (rollback == null) {
            return;
        }
        checkAnnotationsOf(rollback.method());
        boolean hasTransactions = ClassUtils.isPresent(
                "org.springframework.transaction.TransactionExecution", beans.getBeanClassLoader());
        List<String> committing = Stream.of(operation.method().getExceptionTypes())
                .filter(type -> operation.noRollbackFor().stream().noneMatch(exempt -> exempt.isAssignableFrom(type)))
                .filter(type ->
                        hasTransactions && TransactionRules.commitsAfter(type, operation.method(), bean.type(), beans))
                .map(Class::getSimpleName)
                .toList();
        if (!committing.isEmpty()) {
            log.warn(
                    "{}: after {}, Spring commits the transaction, and the rollback {} runs too. Name the exception in"
                            + " rollbackFor of @Transactional to undo both, or in noRollbackFor of @AtomicOperation to keep both.",
                    location,
                    String.join(" or ", committing),
                    rollback.method().getName());
        }
    }

    private void checkAnnotationsOf(Method rollback) {
        MergedAnnotations annotations = MergedAnnotations.from(rollback, SearchStrategy.TYPE_HIERARCHY);
        String notIntercepted = new InterceptionRules(beans).findProblem(rollback, bean);
        if (notIntercepted != null && TRANSACTIONAL.stream().anyMatch(annotations::isPresent)) {
            log.warn(
                    "{}: @Transactional has no effect on the rollback {}, because {}",
                    location,
                    rollback.getName(),
                    notIntercepted);
        }
        if (annotations.isPresent(Async.class)
                || (notIntercepted == null && AnnotatedElementUtils.hasAnnotation(bean.type(), Async.class))) {
            log.warn(
                    "{}: the rollback {} has @Async, so it runs outside the operation's turn and lock, and its failure may go"
                            + " unnoticed. Remove @Async from it.",
                    location,
                    rollback.getName());
        }
    }

    /** Loaded only if spring-tx is present. */
    private static final class TransactionRules {

        static boolean commitsAfter(Class<?> exception, Method method, Class<?> targetClass, BeanFactory beans) {
            TransactionAttributeSource source =
                    beans.getBeanProvider(TransactionAttributeSource.class).getIfUnique();
            if (source == null
                    || !(source.getTransactionAttribute(method, targetClass)
                            instanceof RuleBasedTransactionAttribute attribute)
                    || attribute.isReadOnly()
                    || attribute.getPropagationBehavior() == TransactionDefinition.PROPAGATION_NOT_SUPPORTED
                    || attribute.getPropagationBehavior() == TransactionDefinition.PROPAGATION_NEVER) {
                return false;
            }
            // Spring applies its rules only to an instance. The rule for the nearest superclass wins.
            for (Class<?> type = exception; type != null; type = type.getSuperclass()) {
                for (RollbackRuleAttribute rule : attribute.getRollbackRules()) {
                    if (type.getName().contains(rule.getExceptionName())) {
                        return rule instanceof NoRollbackRuleAttribute;
                    }
                }
            }
            return !RuntimeException.class.isAssignableFrom(exception) && !Error.class.isAssignableFrom(exception);
        }
    }
}
