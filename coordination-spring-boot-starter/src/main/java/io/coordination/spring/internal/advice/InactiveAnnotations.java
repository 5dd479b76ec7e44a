package io.coordination.spring.internal.advice;

import io.coordination.annotation.WithLock;
import io.coordination.spring.internal.annotation.BeanAnnotations;
import io.coordination.spring.internal.annotation.MethodNames;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.Advisor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ClassUtils;

/** Warns about annotations that nothing in the application acts on. */
public final class InactiveAnnotations {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.job");

    private static final String SHEDLOCK_ANNOTATION = "net.javacrumbs.shedlock.spring.annotation.SchedulerLock";

    private InactiveAnnotations() {}

    /** @param method a method with an annotation of the starter */
    public static void warnIfNotScheduled(Method method, String location, ListableBeanFactory beans) {
        MergedAnnotations annotations = MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
        if ((annotations.isPresent(Scheduled.class) || annotations.isPresent(Schedules.class))
                && beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, false, false).length == 0) {
            log.warn(
                    "{}: this job never runs, because scheduling is not enabled. Add @EnableScheduling to a configuration class.",
                    location);
        }
    }

    public static void warnIfShedLockIsNotEnabled(ConfigurableListableBeanFactory beans) {
        ClassLoader loader = beans.getBeanClassLoader();
        if (!ClassUtils.isPresent(SHEDLOCK_ANNOTATION, loader) || hasShedLockAdvisor(beans)) {
            return;
        }
        Class<? extends Annotation> annotation =
                ClassUtils.resolveClassName(SHEDLOCK_ANNOTATION, loader).asSubclass(Annotation.class);
        for (Method method : BeanAnnotations.findByMethod(beans, annotation).keySet()) {
            if (!AnnotatedElementUtils.hasAnnotation(method, WithLock.class)) {
                log.warn(
                        "{} has ShedLock's @SchedulerLock, but ShedLock is not enabled, so it runs on every instance without a lock. Import io.coordination.annotation.SchedulerLock instead, or add @EnableSchedulerLock.",
                        MethodNames.describe(method));
            }
        }
    }

    private static boolean hasShedLockAdvisor(ListableBeanFactory beans) {
        return Stream.of(beans.getBeanNamesForType(Advisor.class, false, false))
                .map(beans::getType)
                .anyMatch(type -> type != null && type.getName().startsWith("net.javacrumbs.shedlock."));
    }
}
