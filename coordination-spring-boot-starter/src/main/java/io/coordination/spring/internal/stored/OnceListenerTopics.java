package io.coordination.spring.internal.stored;

import io.coordination.annotation.CausalListener;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Finds the topics of the listeners that run once per application, before any bean is created. */
public final class OnceListenerTopics {

    private static final Logger log = LoggerFactory.getLogger(OnceListenerTopics.class);

    private OnceListenerTopics() {}

    public static Set<String> find(ListableBeanFactory beans, Environment environment) {
        Set<String> topics = new TreeSet<>();
        for (String name : beans.getBeanDefinitionNames()) {
            try {
                Class<?> type = beans.getType(name, false);
                if (type != null && isCandidate(type)) {
                    findIn(ClassUtils.getUserClass(type))
                            .forEach(topic -> topics.add(environment.resolvePlaceholders(topic)));
                }
            } catch (RuntimeException | LinkageError failure) {
                // The validation of annotations reports an invalid listener, or one whose topic is not durable
                log.debug("Could not look for listeners in the bean {}", name, failure);
            }
        }
        topics.removeIf(String::isBlank);
        return topics;
    }

    private static boolean isCandidate(Class<?> type) {
        return !type.getName().startsWith("org.springframework.")
                && AnnotationUtils.isCandidateClass(type, CausalListener.class);
    }

    private static Collection<String> findIn(Class<?> type) {
        return MethodIntrospector.selectMethods(type, (MethodIntrospector.MetadataLookup<String>) method -> {
                    CausalListener listener = AnnotatedElementUtils.findMergedAnnotation(method, CausalListener.class);
                    return listener != null && listener.oncePerApplication() ? listener.topic() : null;
                })
                .values();
    }
}
