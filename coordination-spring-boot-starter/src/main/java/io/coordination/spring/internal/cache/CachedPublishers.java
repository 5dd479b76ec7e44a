package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.UnitOfWork;
import io.coordination.spring.internal.cache.CacheTransactions.Failures;
import java.lang.reflect.Method;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.cache.interceptor.CacheOperationInvoker.ThrowableWrapper;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Runs a {@link CachedCall} of a reactive or suspending method. The result is emitted after its changes are applied. */
record CachedPublishers(@Nullable ReactiveTransactions transactions) {

    private record Subscription(UnitOfWork unit, Failures failuresBefore) {}

    static boolean supports(Method method) {
        return KotlinDetector.isSuspendingFunction(method)
                || !CompletionStage.class.isAssignableFrom(method.getReturnType())
                        && adapterOf(method.getReturnType()) != null;
    }

    private static @Nullable ReactiveAdapter adapterOf(Class<?> type) {
        return ReactiveAdapterRegistry.getSharedInstance().getAdapter(type);
    }

    @Nullable
    Object run(CachedCall call, Method method, Supplier<@Nullable Object> invocation) {
        if (KotlinDetector.isSuspendingFunction(method)
                && !"kotlinx.coroutines.flow.Flow"
                        .equals(new MethodParameter(method, -1)
                                .getParameterType()
                                .getName())) {
            // The proxy subscribes at once, and on this thread. Spring returns a hit without a publisher
            return toMono(call, Mono.defer(() -> {
                Object result = invocation.get();
                return result instanceof Mono<?> mono ? mono : Mono.justOrEmpty(result);
            }));
        }
        // Not deferred, because a key may depend on the calling thread
        Object result = invocation.get();
        ReactiveAdapter adapter = result == null ? null : adapterOf(result.getClass());
        if (adapter == null) {
            return call.run(() -> result);
        }
        Publisher<Object> source = adapter.toPublisher(result);
        return adapter.fromPublisher(
                adapter.isMultiValue()
                        ? Flux.usingWhen(
                                        subscribe(call),
                                        subscription -> source,
                                        subscription -> end(call, subscription))
                                .onErrorMap(ThrowableWrapper.class, ThrowableWrapper::getOriginal)
                        : toMono(call, Mono.from(source)));
    }

    private Mono<?> toMono(CachedCall call, Mono<?> source) {
        return Mono.usingWhen(subscribe(call), subscription -> source, subscription -> end(call, subscription))
                .onErrorMap(ThrowableWrapper.class, ThrowableWrapper::getOriginal);
    }

    private Mono<Subscription> subscribe(CachedCall call) {
        UnitOfWork assembly = call.unit();
        return Mono.deferContextual(context -> Mono.just(new Subscription(
                call.subscribe(assembly, transactions == null ? null : transactions.join(context)), failures())));
    }

    private Mono<?> end(CachedCall call, Subscription subscription) {
        call.onFailures(subscription.unit, subscription.failuresBefore, failures());
        return Mono.fromFuture(call.endAsync(subscription.unit), true);
    }

    private Failures failures() {
        return transactions == null ? Failures.NONE : transactions.failures();
    }
}
