package io.coordination.spring.internal.advice;

import io.coordination.annotation.WithLock;
import io.coordination.spring.internal.annotation.AnnotatedBean;
import io.coordination.spring.internal.annotation.AnnotationIndex;
import io.coordination.spring.internal.annotation.MethodNames;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.Advisor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.util.ClassUtils;

/** Warns about annotations that nothing in the application acts on. */
final class InactiveAnnotations {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.job");

    private static final String SHEDLOCK_ANNOTATION = "net.javacrumbs.shedlock.spring.annotation.SchedulerLock";

    private InactiveAnnotations() {}

    /** @param method a method with an annotation of the starter */
    public static void warnIfNotScheduled(
            AnnotatedBean bean, Method method, String location, ListableBeanFactory beans) {
        if (!AnnotationIndex.isPresent(method, List.of(Scheduled.class))) {
            return;
        }
        if (beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, false, false).length == 0) {
            log.warn(
                    "{}: this job never runs, because scheduling is not enabled. Add @EnableScheduling to a configuration class.",
                    location);
        } else if (bean.instance() == null) {
            log.warn(
                    "{}: this job does not run until its bean is first used. Make it a singleton that is not lazy.",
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
        for (Method method : AnnotationIndex.findInBeans(beans, List.of(annotation))) {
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
