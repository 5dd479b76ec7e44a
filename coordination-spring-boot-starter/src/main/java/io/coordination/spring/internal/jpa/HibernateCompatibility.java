package io.coordination.spring.internal.jpa;

import jakarta.persistence.CacheRetrieveMode;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import org.hibernate.CacheMode;
import org.hibernate.Filter;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.internal.FilterImpl;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Encapsulates the calls that differ between Hibernate 6.6 (Spring Boot 3.5) and Hibernate 7. */
final class HibernateCompatibility {

    /** Hibernate 7 requires Jakarta Persistence 3.2, which added this type. */
    private static final boolean IS_HIBERNATE_6 =
            !ClassUtils.isPresent("jakarta.persistence.FindOption", HibernateCompatibility.class.getClassLoader());

    private static final ClassValue<Method> SESSION_GETTERS = new ClassValue<>() {
        @Override
        protected Method computeValue(Class<?> eventType) {
            return ClassUtils.getMethod(eventType, "getSession");
        }
    };

    private HibernateCompatibility() {}

    /**
     * Returns the entities in the order of the ids, with null for a missing row. Does not read the second-level cache.
     */
    @SuppressWarnings("removal") // The deprecated method is called only on Hibernate 6
    static List<?> load(SessionImplementor session, Class<?> type, List<?> ids) {
        return IS_HIBERNATE_6
                ? session.byMultipleIds(type)
                        .with(CacheMode.fromJpaModes(CacheRetrieveMode.BYPASS, session.getCacheStoreMode()))
                        .multiLoad(ids)
                : session.findMultiple(type, ids, CacheRetrieveMode.BYPASS);
    }

    static @Nullable Object getFilterParameter(Filter filter, String name) {
        return IS_HIBERNATE_6 ? ((FilterImpl) filter).getParameter(name) : filter.getParameterValue(name);
    }

    static boolean isJson(JdbcType type) {
        return IS_HIBERNATE_6 ? type.getDefaultSqlTypeCode() == SqlTypes.JSON : type.isJson();
    }

    /** Returns the session of a Hibernate event. The return type of the getter differs between versions. */
    static Object sessionOf(Object event) {
        return Objects.requireNonNull(ReflectionUtils.invokeMethod(SESSION_GETTERS.get(event.getClass()), event));
    }
}
