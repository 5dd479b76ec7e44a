package io.coordination.jdbc.internal.transaction;

import static io.coordination.jdbc.internal.transaction.OptionalLibraries.HAS_JDBC;
import static io.coordination.jdbc.internal.transaction.OptionalLibraries.HAS_JPA;

import io.coordination.jdbc.internal.dialect.SqlErrors;
import java.lang.reflect.Modifier;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.NativeDetector;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jdbc.support.SQLExceptionTranslator;
import org.springframework.orm.jpa.JpaDialect;
import org.springframework.orm.jpa.JpaTransactionManager;

/**
 * Gets the error of a commit from the exception translation of a manager. Spring passes a translated error to no
 * listener and no synchronization. The translator keeps its results, and its type unless that is final.
 */
final class CommitErrors {

    private static final MethodInterceptor OBSERVER = call -> {
        Object[] arguments = call.getArguments();
        if (call.getMethod().getName().startsWith("translate")
                && arguments.length > 0
                && arguments[arguments.length - 1] instanceof Exception failure) {
            report(failure);
        }
        return call.proceed();
    };

    private CommitErrors() {}

    /** Idempotent. */
    static void observe(@Nullable Object manager) {
        if (HAS_JDBC && manager instanceof JdbcTransactionManager jdbc && !isObserved(jdbc.getExceptionTranslator())) {
            jdbc.setExceptionTranslator(createProxy(SQLExceptionTranslator.class, jdbc.getExceptionTranslator()));
        } else if (HAS_JPA && manager instanceof JpaTransactionManager jpa && !isObserved(jpa.getJpaDialect())) {
            jpa.setJpaDialect(createProxy(JpaDialect.class, jpa.getJpaDialect()));
        }
    }

    private static boolean isObserved(Object translator) {
        return translator instanceof Advised proxy && proxy.indexOf(OBSERVER) >= 0;
    }

    private static <T> T createProxy(Class<T> type, T translator) {
        ProxyFactory factory = new ProxyFactory(type, OBSERVER);
        factory.setTarget(translator);
        factory.setProxyTargetClass(
                !Modifier.isFinal(translator.getClass().getModifiers()) && !NativeDetector.inNativeImage());
        return type.cast(factory.getProxy(translator.getClass().getClassLoader()));
    }

    private static void report(Exception failure) {
        ThreadTransaction transaction = ThreadTransaction.innermost();
        if (transaction == null) {
            return;
        }
        if (SqlErrors.sqlCause(failure) == null && !transaction.flushesInCommit()) {
            // Other providers than Hibernate flush after the commit counts as sent
            transaction.commit.markRefused();
        } else {
            transaction.commit.onFailure(failure);
        }
    }
}
