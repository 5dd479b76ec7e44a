package io.coordination.spring.internal;

import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;

/** Finds the annotations on the methods of all beans, before any bean is created. */
public final class BeanAnnotations {

    private static final Logger log = LoggerFactory.getLogger(BeanAnnotations.class);

    private BeanAnnotations() {}

    public static <A extends Annotation> List<A> find(ListableBeanFactory beans, Class<A> annotation) {
        List<A> found = new ArrayList<>();
        for (String name : beans.getBeanDefinitionNames()) {
            try {
                Class<?> type = beans.getType(name, false);
                if (type != null
                        && !type.getName().startsWith("org.springframework.")
                        && AnnotationUtils.isCandidateClass(type, annotation)) {
                    MethodIntrospector.MetadataLookup<A> lookup =
                            method -> AnnotatedElementUtils.findMergedAnnotation(method, annotation);
                    found.addAll(MethodIntrospector.selectMethods(ClassUtils.getUserClass(type), lookup)
                            .values());
                }
            } catch (RuntimeException | LinkageError failure) {
                // The validation of annotated methods reports an invalid annotation
                log.debug("Could not look for annotations in the bean {}", name, failure);
            }
        }
        return found;
    }
}
