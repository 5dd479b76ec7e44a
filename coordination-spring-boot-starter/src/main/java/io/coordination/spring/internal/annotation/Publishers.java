package io.coordination.spring.internal.annotation;

import java.util.concurrent.Flow;
import org.reactivestreams.Publisher;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.core.ReactiveAdapterRegistry;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Handles the publishers that annotated methods return. Loaded only if Reactor is present. */
public final class Publishers {

    private Publishers() {}

    /**
     * Invokes the method. Proceeds with a clone, because an invocation can proceed only once and there may be many
     * subscriptions.
     */
    @SuppressWarnings("unchecked")
    public static Publisher<Object> invoke(ProxyMethodInvocation call) {
        try {
            Object publisher = call.invocableClone().proceed();
            if (publisher == null) {
                return Mono.error(
                        new IllegalStateException(call.getMethod() + " returned null instead of a publisher."));
            }
            return (Publisher<Object>) publisher;
        } catch (Throwable failure) {
            return Mono.error(failure);
        }
    }

    /**
     * Subscribes to a publisher and returns a stage that completes when it terminates. Returns any other value
     * unchanged.
     */
    public static Object toStage(Object returned) {
        return returned instanceof Publisher<?> publisher ? Mono.when(publisher).toFuture() : returned;
    }

    public static boolean isOtherThanMonoOrFlux(Class<?> type) {
        return isReactive(type) && type != Mono.class && type != Flux.class;
    }

    public static boolean isReactive(Class<?> type) {
        return Publisher.class.isAssignableFrom(type) || isAdaptable(type);
    }

    // The registry loads most of Reactor, so JDK types are checked without it
    private static boolean isAdaptable(Class<?> type) {
        if (type.isPrimitive() || type.isArray()) {
            return false;
        }
        return type.getName().startsWith("java.")
                ? type == Flow.Publisher.class
                : ReactiveAdapterRegistry.getSharedInstance().getAdapter(type) != null;
    }
}
