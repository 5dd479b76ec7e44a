package io.coordination.spring.internal.advice;

import io.coordination.spring.internal.annotation.AnnotationIndex;
import io.coordination.spring.internal.annotation.MethodNames;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Warns about transactions that bypass Spring's manager beans, because the starter cannot see them. */
final class ForeignTransactions {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private static final String DS_TRANSACTIONAL = "com.baomidou.dynamic.datasource.annotation.DSTransactional";

    private ForeignTransactions() {}

    static void warn(ConfigurableListableBeanFactory beans) {
        ClassLoader loader = beans.getBeanClassLoader();
        if (!ClassUtils.isPresent(DS_TRANSACTIONAL, loader)) {
            return;
        }
        Class<? extends Annotation> annotation =
                ClassUtils.resolveClassName(DS_TRANSACTIONAL, loader).asSubclass(Annotation.class);
        Set<String> places = new TreeSet<>();
        AnnotationIndex.findInBeans(beans, List.of(annotation))
                .forEach(method -> places.add(MethodNames.describe(method)));
        for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
            if (beans.findAnnotationOnBean(name, annotation, false) != null) {
                places.add("all methods of the bean " + name);
            }
        }
        if (!places.isEmpty()) {
            log.warn(
                    "The starter cannot see the transactions of @DSTransactional: {}. In them, a lock is released before the commit,"
                            + " a former holder can commit, and messages and operations stay after a rollback. Use Spring's @Transactional around"
                            + " locks, operations, messages and states, and leave them out of these methods.",
                    String.join(", ", places));
        }
    }
}
