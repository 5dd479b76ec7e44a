package io.coordination.spring.internal.operation;

import io.coordination.operation.OperationContext;
import io.coordination.spring.internal.annotation.MethodCall;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Runs a method that returns a Mono. Each subscription is a separate operation, whose value is emitted once the
 * operation has succeeded.
 */
public record MonoOperation(OperationMethod method) implements MethodCall {

    @Override
    public Object run(MethodInvocation invocation) {
        MethodInvocation call = ((ProxyMethodInvocation) invocation).invocableClone();
        return Mono.deferContextual(subscriberContext -> Mono.create(sink -> {
            SubscriptionOperation operation = new SubscriptionOperation(method, call, subscriberContext);
            sink.onCancel(operation::cancel);
            operation.submit(sink, context -> subscribeToBody(operation, subscriberContext, context));
        }));
    }

    /**
     * Subscribes to the method's Mono. If the operation is cancelled, the subscription is disposed of before the
     * returned stage completes.
     */
    private static CompletionStage<@Nullable Object> subscribeToBody(
            SubscriptionOperation operation, ContextView subscriberContext, OperationContext context) {
        CompletableFuture<@Nullable Object> completion = new CompletableFuture<>();
        Disposable subscription = Mono.from(operation.proceed())
                .contextWrite(innerContext -> operation.createContext(innerContext, context))
                .subscribe(
                        completion::complete,
                        completion::completeExceptionally,
                        () -> completion.complete(null),
                        Context.of(subscriberContext));
        context.onCancel(() -> {
            subscription.dispose();
            operation.abandon(context, completion);
        });
        return completion;
    }
}
