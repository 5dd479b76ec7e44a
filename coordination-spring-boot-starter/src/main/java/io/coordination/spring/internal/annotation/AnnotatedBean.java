package io.coordination.spring.internal.annotation;

import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A bean with annotated methods.
 *
 * @param type the real class, or the declared type while the bean does not exist
 * @param instance the bean with its proxies, or null if it does not exist yet
 */
public record AnnotatedBean(
        String name, Class<?> type, @Nullable Object instance, List<Method> methods) {

    public @Nullable Object target() {
        return ProxyMethod.getUltimateTarget(instance);
    }
}
