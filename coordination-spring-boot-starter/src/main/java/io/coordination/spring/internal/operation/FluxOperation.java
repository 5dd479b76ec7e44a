package io.coordination.spring.internal.operation;

import io.coordination.operation.OperationContext;
import io.coordination.spring.internal.annotation.MethodCall;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.aop.ProxyMethodInvocation;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.publisher.SignalType;

/**
 * Runs a method that returns a Flux. Each subscription is a separate operation. Values are emitted immediately. The
 * terminal signal is emitted once the operation has ended, which is after the rollback if it failed.
 */
public record FluxOperation(OperationMethod method) implements MethodCall {

    @Override
    public Object run(MethodInvocation invocation) {
        MethodInvocation call = ((ProxyMethodInvocation) invocation).invocableClone();
        return Flux.deferContextual(
                context -> new Subscription(new SubscriptionOperation(method, call, context)).run());
    }

    private static final class Subscription {

        private final SubscriptionOperation operation;
        private final CompletableFuture<@Nullable Object> completion = new CompletableFuture<>();

        /**
         * Whether the source that completes {@link #completion} has been chosen: either the method's publisher or an
         * earlier cancellation.
         */
        private final AtomicBoolean hasSource = new AtomicBoolean();

        Subscription(SubscriptionOperation operation) {
            this.operation = operation;
        }

        Flux<Object> run() {
            return Mono.create(sink -> operation.submit(sink, context -> startAttempt(context, sink)))
                    .flatMapMany(context -> invokeMethod((OperationContext) context))
                    .doOnCancel(operation::cancel);
        }

        private CompletionStage<@Nullable Object> startAttempt(OperationContext context, MonoSink<Object> sink) {
            context.onCancel(() -> {
                if (hasSource.compareAndSet(false, true)) {
                    operation.abandon(context, completion);
                }
            });
            sink.success(context);
            return completion;
        }

        private Publisher<Object> invokeMethod(OperationContext context) {
            if (!hasSource.compareAndSet(false, true)) {
                return outcome();
            }
            return Flux.from(operation.proceed())
                    .contextWrite(reactorContext -> operation.createContext(reactorContext, context))
                    .doOnComplete(() -> completion.complete(null))
                    .doOnError(completion::completeExceptionally)
                    .doFinally(signal -> {
                        if (signal == SignalType.CANCEL) {
                            operation.abandon(context, completion);
                        }
                    })
                    // Complete instead of failing, because takeUntilOther cancels the work only on completion
                    .takeUntilOther(Mono.create(sink -> context.onCancel(sink::success)))
                    .onErrorResume(failure -> outcome().concatWith(Mono.error(failure)))
                    .concatWith(outcome());
        }

        /** Returns an empty Flux that completes or fails with the operation. */
        private Flux<Object> outcome() {
            return Mono.fromFuture(operation.result, true).thenMany(Flux.empty());
        }
    }
}
