package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheCoordinator;
import io.coordination.jdbc.internal.transaction.EntityManagers;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.IOException;
import java.util.Objects;
import org.hibernate.Session;
import org.springframework.core.Ordered;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/** With open-in-view, a load can return an entity that its request has read much earlier. This class finds out how much. */
public final class OpenEntityManagers {

    private static final String REQUEST_START = "io.coordination.cache.requestStart";
    private static final boolean HAS_HIBERNATE = isPresent("org.hibernate.Session");
    private static final boolean HAS_WEB = isPresent("org.springframework.web.context.request.RequestContextHolder");

    private OpenEntityManagers() {}

    private static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, OpenEntityManagers.class.getClassLoader());
    }

    static boolean haveEntities() {
        return TransactionSynchronizationManager.getResourceMap().values().stream()
                .map(EntityManagers::of)
                .filter(Objects::nonNull)
                .anyMatch(entities -> !HAS_HIBERNATE
                        || !(entities.getDelegate() instanceof Session session)
                        || session.getStatistics().getEntityCount() > 0);
    }

    /** Returns a logical time from before the thread's managed entities were read. */
    static long oldestRead() {
        return HAS_WEB ? requestStart() : CacheCoordinator.UNKNOWN_TIME;
    }

    private static long requestStart() {
        try {
            return RequestContextHolder.currentRequestAttributes()
                                    .getAttribute(REQUEST_START, RequestAttributes.SCOPE_REQUEST)
                            instanceof Long time
                    ? time
                    : CacheCoordinator.UNKNOWN_TIME;
        } catch (IllegalStateException noActiveRequest) {
            return CacheCoordinator.UNKNOWN_TIME;
        }
    }

    /** Notes the logical time at which a request begins. */
    public static final class RequestStartFilter implements Filter, Ordered {
        private final CacheCoordinator coordinator;

        public RequestStartFilter(CacheCoordinator coordinator) {
            this.coordinator = coordinator;
        }

        @Override
        public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
                throws IOException, ServletException {
            if (request.getAttribute(REQUEST_START) == null) {
                request.setAttribute(REQUEST_START, coordinator.now());
            }
            chain.doFilter(request, response);
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }
    }
}
