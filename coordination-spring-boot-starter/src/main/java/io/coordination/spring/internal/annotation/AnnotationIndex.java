package io.coordination.spring.internal.annotation;

import io.coordination.spring.internal.lifecycle.StarterBeans;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ReflectionUtils;

/** Knows which annotations the methods of a class have, so that each class is read only once. Thread-safe. */
public final class AnnotationIndex {

    private static final Logger log = LoggerFactory.getLogger(AnnotationIndex.class);

    /** Includes the annotations of supertypes, and composed and repeated annotations. */
    private static final Map<Class<?>, Set<Class<?>>> BY_CLASS = new ConcurrentReferenceHashMap<>();

    private AnnotationIndex() {}

    /** Whether a method of the class, or of one of its supertypes, has one of the annotations. */
    public static boolean contains(Class<?> type, List<Class<? extends Annotation>> annotations) {
        return !Collections.disjoint(read(type), annotations);
    }

    /** Unlike {@link AnnotatedElementUtils}, this also finds repeated annotations. */
    public static boolean isPresent(Method method, List<Class<? extends Annotation>> annotations) {
        return annotations.stream().anyMatch(MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY)::isPresent);
    }

    /** Finds the annotated methods of a class, including those annotated only on an interface. */
    public static Set<Method> find(Class<?> type, List<Class<? extends Annotation>> annotations) {
        if (!contains(type, annotations)) {
            return Set.of();
        }
        return ProxyMethod.isGeneratedImplementation(type)
                ? Stream.of(type.getInterfaces())
                        .flatMap(each -> find(each, annotations).stream())
                        .collect(Collectors.toSet())
                : MethodIntrospector.selectMethods(
                        type, (ReflectionUtils.MethodFilter) method -> isPresent(method, annotations));
    }

    /** Returns the class behind all proxies, unless only the interfaces of a proxy are annotated, as in a repository. */
    public static Class<?> realClass(Object bean, List<Class<? extends Annotation>> annotations) {
        Class<?> target =
                Objects.requireNonNull(ProxyMethod.getUltimateTarget(bean)).getClass();
        return ClassUtils.getUserClass(contains(target, annotations) ? target : bean.getClass());
    }

    /** Creates no bean, so it sees only the declared type of one that does not exist yet. */
    public static Set<Method> findInBeans(
            ConfigurableListableBeanFactory beans, List<Class<? extends Annotation>> annotations) {
        Set<Method> found = new LinkedHashSet<>();
        for (String name : beans.getBeanDefinitionNames()) {
            try {
                Class<?> type = StarterBeans.contains(beans, name) ? null : beans.getType(name, false);
                Object bean = beans.containsSingleton(name) ? beans.getSingleton(name) : null;
                if (type != null) {
                    found.addAll(find(
                            bean instanceof Advised && type.isInstance(bean)
                                    ? realClass(bean, annotations)
                                    : ClassUtils.getUserClass(type),
                            annotations));
                }
            } catch (RuntimeException | LinkageError failure) {
                log.debug("Could not look for annotations in the bean {}", name, failure);
            }
        }
        return found;
    }

    /** Like {@link #findInBeans}. Leaves out invalid annotations, which their validation reports. */
    public static <A extends Annotation> Stream<A> annotationsInBeans(
            ConfigurableListableBeanFactory beans, Class<A> type) {
        return findInBeans(beans, List.of(type)).stream()
                .flatMap(method ->
                        Stream.ofNullable(AnnotationAttributes.findAnnotation(method, type, new ArrayList<>())));
    }

    private static Set<Class<?>> read(@Nullable Class<?> type) {
        if (type == null || type.getName().startsWith("java.")) {
            return Set.of();
        }
        Set<Class<?>> known = BY_CLASS.get(type);
        if (known != null) {
            return known;
        }
        Set<Class<?>> found = new HashSet<>(read(type.getSuperclass()));
        for (Class<?> implemented : type.getInterfaces()) {
            found.addAll(read(implemented));
        }
        for (Method method : readOrSkip(type::getDeclaredMethods)) {
            for (Annotation annotation : readOrSkip(method::getDeclaredAnnotations)) {
                collect(annotation.annotationType(), found);
            }
        }
        BY_CLASS.put(type, Set.copyOf(found));
        return found;
    }

    private static void collect(Class<?> annotation, Set<Class<?>> found) {
        if (annotation.isAnnotation() && !annotation.getName().startsWith("java.") && found.add(annotation)) {
            for (Annotation meta : readOrSkip(annotation::getDeclaredAnnotations)) {
                collect(meta.annotationType(), found);
            }
            for (Method attribute : readOrSkip(annotation::getDeclaredMethods)) {
                if (attribute.getReturnType().isArray()) {
                    collect(attribute.getReturnType().getComponentType(), found);
                }
            }
        }
    }

    private static <T> List<T> readOrSkip(Supplier<T[]> reflection) {
        try {
            return Arrays.asList(reflection.get());
        } catch (RuntimeException | LinkageError failure) {
            log.debug("A declaration refers to a missing class, so its annotations are skipped", failure);
            return List.of();
        }
    }
}
