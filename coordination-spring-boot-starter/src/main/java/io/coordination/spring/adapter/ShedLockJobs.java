package io.coordination.spring.adapter;

import io.coordination.Internal;
import io.coordination.job.JobSettings;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.spring.job.JobFinder;
import io.coordination.spring.job.ScheduledCalls;
import io.coordination.spring.job.ScheduledMethod;
import java.lang.reflect.AnnotatedElement;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.LockProviderToUse;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.StringUtils;

/**
 * Finds the scheduled methods that have ShedLock's annotation and get their lock from a
 * {@link CoordinationLockProvider}, and creates a job for each.
 *
 * @hidden
 */
@Internal
public final class ShedLockJobs implements JobFinder {

    private final ConfigurableListableBeanFactory beans;
    private final Supplier<DistributedLockManager> locks;
    private final ScheduledCalls calls;

    /** Creates the finder. The beans and the lock manager are looked up lazily, when the first method is inspected. */
    public ShedLockJobs(
            ConfigurableListableBeanFactory beans, Supplier<DistributedLockManager> locks, ScheduledCalls calls) {
        this.beans = beans;
        this.locks = locks;
        this.calls = calls;
    }

    @Override
    public @Nullable Job find(ScheduledMethod method) {
        SchedulerLock annotation = AnnotatedElementUtils.findMergedAnnotation(method.method(), SchedulerLock.class);
        // ShedLock evaluates a name expression on each call, and for reactive methods locks only the creation of the
        // publisher
        if (annotation == null
                || !isMethodProxyMode()
                || annotation.name().contains("#{")
                || method.isReactive()
                || isReactive(method.method().getReturnType())) {
            return null;
        }
        String name = beans.resolveEmbeddedValue(annotation.name());
        if (!StringUtils.hasText(name) || !(findProvider(method) instanceof CoordinationLockProvider provider)) {
            return null;
        }
        provider.enableTickClaims(calls);
        return new Job(
                name,
                JobSettings.of(locks.get().optionsFor(Resource.named(name)).lease())
                        .withRunsMissedTick(true),
                false);
    }

    @Override
    public boolean expectsJobs() {
        return isMethodProxyMode()
                && beans.getBeansOfType(LockProvider.class).values().stream()
                        .anyMatch(CoordinationLockProvider.class::isInstance);
    }

    /**
     * Whether ShedLock proxies methods. In its other mode, it wraps the scheduler and locks only the tasks submitted by
     * Spring itself.
     */
    private boolean isMethodProxyMode() {
        return beans.getBeansOfType(Advisor.class, false, false).values().stream()
                .anyMatch(advisor -> advisor.getClass().getSimpleName().equals("MethodProxyScheduledLockAdvisor"));
    }

    private static boolean isReactive(Class<?> type) {
        return ReactiveAdapterRegistry.getSharedInstance().getAdapter(type) != null;
    }

    private @Nullable LockProvider findProvider(ScheduledMethod method) {
        Map<String, LockProvider> providers = beans.getBeansOfType(LockProvider.class);
        if (providers.size() == 1) {
            return providers.values().iterator().next();
        }
        return Stream.<AnnotatedElement>of(
                        method.method(),
                        method.targetClass(),
                        method.targetClass().getPackage())
                .flatMap(element -> Stream.ofNullable(AnnotationUtils.findAnnotation(element, LockProviderToUse.class)))
                .findFirst()
                .map(chosen -> providers.get(chosen.value()))
                .orElse(null);
    }
}
