package io.coordination.spring.internal.operation;

import io.coordination.operation.InterceptedCall;
import io.coordination.operation.OperationContext;
import java.util.concurrent.CancellationException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Does the work of {@link OwnTransaction} for a reactive transaction, which commits when its publisher completes. */
final class ReactiveCommit {

    private ReactiveCommit() {}

    /** Returns any other value than a {@code Mono} or a {@code Flux} unchanged. */
    static Object guard(Object result) {
        if (result instanceof Mono<?> mono) {
            return Mono.deferContextual(context -> mono.doOnSuccess(value -> begin(context)));
        }
        return result instanceof Flux<?> flux
                ? Flux.deferContextual(context -> flux.doOnComplete(() -> begin(context)))
                : result;
    }

    private static void begin(ContextView context) {
        OperationContext operation = context.getOrDefault(OperationContext.class, null);
        if (operation instanceof InterceptedCall call && !call.tryBeginCommit(null, null)) {
            throw new CancellationException(
                    "The operation " + call.operation().name() + " was cancelled before its commit.");
        }
    }
}
