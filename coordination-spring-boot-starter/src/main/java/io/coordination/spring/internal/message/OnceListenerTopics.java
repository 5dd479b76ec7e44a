package io.coordination.spring.internal.message;

import io.coordination.annotation.CausalListener;
import io.coordination.spring.internal.annotation.BeanAnnotations;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.env.Environment;

/** Finds the topics of the listeners that run once per application, before any bean is created. */
public final class OnceListenerTopics {

    private OnceListenerTopics() {}

    public static Set<String> find(ListableBeanFactory beans, Environment environment) {
        return BeanAnnotations.find(beans, CausalListener.class).stream()
                .filter(CausalListener::oncePerApplication)
                .map(listener -> environment.resolvePlaceholders(listener.topic()))
                .filter(topic -> !topic.isBlank())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
