package io.coordination.spring.internal.annotation;

import io.coordination.spring.internal.lifecycle.StarterBeans;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ReflectionUtils;

/** Finds the annotations on the methods of all beans, before any bean is created. */
public final class BeanAnnotations {

    private static final Logger log = LoggerFactory.getLogger(BeanAnnotations.class);

    /** Several features search the same classes at startup. */
    private static final Map<Class<?>, Set<Method>> ANNOTATED_METHODS = new ConcurrentReferenceHashMap<>();

    private BeanAnnotations() {}

    public static <A extends Annotation> List<A> find(ListableBeanFactory beans, Class<A> annotation) {
        return List.copyOf(findByMethod(beans, annotation).values());
    }

    public static <A extends Annotation> Map<Method, A> findByMethod(ListableBeanFactory beans, Class<A> annotation) {
        Map<Method, A> found = new LinkedHashMap<>();
        for (String name : beans.getBeanDefinitionNames()) {
            try {
                Class<?> type = StarterBeans.contains(beans, name) ? null : beans.getType(name, false);
                if (type == null
                        || type.getName().startsWith("org.springframework.")
                        || !AnnotationUtils.isCandidateClass(type, annotation)) {
                    continue;
                }
                for (Method method : ANNOTATED_METHODS.computeIfAbsent(
                        ClassUtils.getUserClass(type), BeanAnnotations::findAnnotatedMethods)) {
                    A merged = AnnotatedElementUtils.findMergedAnnotation(method, annotation);
                    if (merged != null) {
                        found.put(method, merged);
                    }
                }
            } catch (RuntimeException | LinkageError failure) {
                // The validation of annotated methods reports an invalid annotation
                log.debug("Could not look for annotations in the bean {}", name, failure);
            }
        }
        return found;
    }

    private static Set<Method> findAnnotatedMethods(Class<?> type) {
        return MethodIntrospector.selectMethods(type, (ReflectionUtils.MethodFilter)
                method -> MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY)
                        .iterator()
                        .hasNext());
    }
}
