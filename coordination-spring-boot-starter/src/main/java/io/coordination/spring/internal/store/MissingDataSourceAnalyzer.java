package io.coordination.spring.internal.store;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.annotation.Order;

/**
 * Explains why a bean that requires JDBC transactions is missing. It runs before Spring Boot's analyzer, which would
 * suggest defining that bean.
 */
@Order(0)
public final class MissingDataSourceAnalyzer extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {

    /**
     * Appended to any advice to configure a DataSource, because the usual configuration has no effect when R2DBC is
     * present.
     */
    public static final String R2DBC_HINT =
            " With R2DBC, Spring Boot creates no DataSource: add spring-boot-starter-jdbc, and define a"
                    + " DataSource, a JdbcTransactionManager and a @Primary R2dbcTransactionManager as beans.";

    /**
     * The bean types that require JDBC transactions. Listed by name, because some of them cannot be loaded without
     * spring-jdbc.
     */
    private static final Set<String> JDBC_BEAN_TYPES = Set.of(
            "io.coordination.jdbc.JdbcFencingGuard",
            "io.coordination.jdbc.JdbcInbox",
            "io.coordination.state.SharedStates");

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable failure, NoSuchBeanDefinitionException cause) {
        Class<?> type = cause.getBeanType();
        if (type == null
                || !JDBC_BEAN_TYPES.contains(type.getName())
                || cause instanceof NoUniqueBeanDefinitionException) {
            return null;
        }
        return new FailureAnalysis(
                "The application needs a bean of type " + type.getSimpleName()
                        + ", which runs in the JDBC transactions of its callers."
                        + " There is no DataSource, or there are several and none is primary.",
                "Add spring-boot-starter-jdbc and set spring.datasource.url, or mark one DataSource as @Primary."
                        + R2DBC_HINT,
                cause);
    }
}
