package io.coordination.spring.internal.web;

import io.coordination.spring.internal.annotation.AnnotationIndex;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.ProblemDetail;
import org.springframework.stereotype.Controller;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.method.HandlerMethod;

/**
 * Prepares a refusal for the application's exception handlers. A handler for all exceptions often sends the message to
 * the client, so only a handler that names the exception gets the one with the key and the holder. Thread-safe.
 */
final class RefusalTranslator {

    private final SingletonSupplier<Set<Method>> handlers;

    RefusalTranslator(ConfigurableListableBeanFactory beans) {
        handlers = SingletonSupplier.of(() -> AnnotationIndex.findInBeans(beans, List.of(ExceptionHandler.class)));
    }

    /** Returns other failures unchanged. */
    Throwable translate(Throwable thrown, @Nullable Object controller) {
        Refusal refusal = Refusal.of(thrown);
        Throwable failure = Refusal.unwrap(thrown);
        if (refusal == null || (failure != thrown && isHandledByName(thrown, controller))) {
            return thrown;
        }
        ProblemDetail body = ProblemDetail.forStatusAndDetail(refusal.status, refusal.detail);
        ErrorResponses responses = isHandledByName(failure, controller)
                ? new ErrorResponses(String.valueOf(failure.getMessage()), failure.getCause(), body)
                : new ErrorResponses(refusal.detail, null, body);
        Throwable copy = (Throwable) responses.copy(failure);
        copy.setStackTrace(failure.getStackTrace());
        copy.addSuppressed(failure);
        return copy;
    }

    private boolean isHandledByName(Throwable failure, @Nullable Object controller) {
        Class<?> controllerType = controller instanceof HandlerMethod method ? method.getBeanType() : Object.class;
        return handlers.obtain().stream()
                .filter(handler -> handler.getDeclaringClass().isAssignableFrom(controllerType)
                        || !AnnotatedElementUtils.hasAnnotation(handler.getDeclaringClass(), Controller.class))
                .flatMap(handler -> Stream.concat(
                        Stream.of(handler.getParameterTypes()),
                        Stream.of(Objects.requireNonNull(
                                        AnnotatedElementUtils.findMergedAnnotation(handler, ExceptionHandler.class))
                                .value())))
                .anyMatch(type -> type.isInstance(failure) && !type.isAssignableFrom(RuntimeException.class));
    }
}
