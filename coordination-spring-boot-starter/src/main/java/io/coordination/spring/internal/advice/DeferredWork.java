package io.coordination.spring.internal.advice;

import io.coordination.spring.internal.annotation.Signatures;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Warns about a method that returns a bean, or work for Spring MVC to run or await later, when its annotations no longer apply. */
final class DeferredWork {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /** By name, because Spring MVC is optional. */
    private static final Set<String> TYPES = Set.of(
            "java.util.concurrent.Callable",
            "org.springframework.web.context.request.async.DeferredResult",
            "org.springframework.web.context.request.async.WebAsyncTask",
            "org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitter",
            "org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody");

    private static final Set<String> WRAPPERS =
            Set.of("java.util.concurrent.CompletionStage", "org.springframework.http.HttpEntity");

    private DeferredWork() {}

    static void warn(Method method, Class<?> targetClass, String location) {
        ResolvableType type = ResolvableType.forType(
                GenericTypeResolver.resolveType(Signatures.genericReturnType(method), targetClass));
        while (isOneOf(WRAPPERS, type.toClass())) {
            type = type.getGeneric(0);
        }
        if (AnnotatedElementUtils.hasAnnotation(method, Bean.class)) {
            log.warn(
                    "{}: its annotations apply only while it creates the bean, and not when that {} is called. To protect"
                            + " those calls, write a class for the bean, and annotate its method.",
                    location,
                    method.getReturnType().getSimpleName());
        } else if (isOneOf(TYPES, type.toClass())) {
            log.warn(
                    "{}: its annotations apply only until it returns its {}, so they do not protect the work that runs"
                            + " later. Move them to a method of another bean that does the work. A lock or an operation"
                            + " also covers a CompletableFuture that completes when the work has ended.",
                    location,
                    type.toClass().getSimpleName());
        }
    }

    private static boolean isOneOf(Set<String> names, Class<?> type) {
        return names.contains(type.getName())
                || Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                        .anyMatch(supertype -> isOneOf(names, supertype));
    }
}
