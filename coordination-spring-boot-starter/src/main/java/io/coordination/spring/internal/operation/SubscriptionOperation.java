package io.coordination.spring.internal.operation;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockSet;
import io.coordination.lock.Resource;
import io.coordination.lock.internal.Leases;
import io.coordination.operation.AsyncOperationBody;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.InterceptedCall;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationContext;
import io.coordination.operation.OperationHandle;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.spring.internal.annotation.Publishers;
import io.coordination.spring.internal.lock.LeaseContext;
import io.coordination.spring.internal.lock.OuterTransaction;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/** Submits the operation for one subscription without blocking, nested in the enclosing operation if there is one. */
public final class SubscriptionOperation {

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    /** The result for the subscriber; null if the call is skipped. */
    public final CompletableFuture<@Nullable Object> result = new CompletableFuture<>();

    private final OperationMethod method;
    private final OperationCall call;
    private final ContextView subscriberContext;
    private final OuterTransaction transaction;
    private final CompletableFuture<OperationHandle<@Nullable Object>> submitted = new CompletableFuture<>();

    private volatile boolean cancelled;
    private volatile Runnable refuseCommit = () -> {};

    /**
     * Creates the operation for one subscription.
     *
     * @param subscriberContext the subscriber's context
     */
    public SubscriptionOperation(OperationMethod method, MethodInvocation invocation, ContextView subscriberContext) {
        this.method = method;
        this.call = new OperationCall(method, invocation);
        this.subscriberContext = subscriberContext;
        this.transaction = new OuterTransaction(subscriberContext);
    }

    /** Submits the operation. The sink receives its result, unless the body has already emitted a value to it. */
    public void submit(MonoSink<Object> sink, AsyncOperationBody<@Nullable Object> body) {
        CompletableFuture<@Nullable Object> unused = result.whenComplete((value, failure) -> {
            if (failure == null) {
                sink.success(value);
            } else if (!(cancelled && failure instanceof CancellationException)) {
                // A subscriber that has canceled needs no error, and Reactor would log it
                sink.error(failure);
            }
        });
        submit(body);
    }

    public void submit(AsyncOperationBody<@Nullable Object> body) {
        if (!method.needsUser()) {
            configureAndSubmit(body);
            return;
        }
        CurrentUser.Reactive.ofSubscriber()
                .doOnNext(user -> call.user = user)
                .subscribe(null, this::fail, () -> configureAndSubmit(body), Context.of(subscriberContext));
    }

    private void configureAndSubmit(AsyncOperationBody<@Nullable Object> body) {
        try {
            Operation<@Nullable Object> baseOperation = Operation.ofAsync(method.name(), context -> {
                call.markStarted(context);
                return body.start(context);
            });
            Operation<@Nullable Object> operation =
                    call.configure(baseOperation, this::withSubscriberContext).withNonBlockingCaller();
            AtomicOperationExecutor executor = method.executor().get();
            OperationContext outerOperation = subscriberContext
                    .<OperationContext>getOrEmpty(OperationContext.class)
                    .or(executor::current)
                    .orElse(null);
            LockSet locks = call.locks();
            if (locks == null) {
                dispatch(operation, outerOperation, Map.of());
            } else {
                CompletableFuture<Void> unused = transaction
                        .enter(locks)
                        .thenAccept(reentrantLeases -> dispatch(operation, outerOperation, reentrantLeases));
            }
        } catch (RuntimeException failure) {
            fail(failure);
        }
    }

    /**
     * Submits the operation, or starts it within the enclosing operation and leases.
     *
     * @param reentrantLeases the leases that the operation may re-enter
     */
    private void dispatch(
            Operation<@Nullable Object> operation,
            @Nullable OperationContext outerOperation,
            Map<Resource, Lease> reentrantLeases) {
        try {
            List<Lease> heldLeases = findEnclosingLeases(reentrantLeases);
            if (cancelled) {
                transaction.leave();
                result.complete(null);
            } else if (outerOperation == null && heldLeases.isEmpty()) {
                track(method.executor().get().submit(operation));
            } else if (outerOperation != null && method.canStartImmediately()) {
                startWithin(outerOperation, heldLeases, operation);
            } else {
                // Starting may wait and block the thread
                Schedulers.boundedElastic().schedule(() -> startWithin(outerOperation, heldLeases, operation));
            }
        } catch (RuntimeException failure) {
            fail(failure);
        }
    }

    /** Cancels the operation now, or as soon as it is submitted. */
    public void cancel() {
        cancelled = true;
        CompletableFuture<Void> unused =
                submitted.thenAccept(handle -> handle.cancel("the subscription was cancelled"));
    }

    /**
     * Completes when the operation has succeeded or its rollback has finished. The result of a canceled operation is
     * available earlier. Never fails.
     */
    public CompletableFuture<?> whenSucceededOrRolledBack() {
        return result.thenApply(value -> true)
                .exceptionallyCompose(failure ->
                        submitted.thenCompose(OperationHandle::settled).handle((report, settleFailure) -> false));
    }

    /** Calls the method, and returns its publisher. */
    Publisher<Object> proceed() {
        return Publishers.invoke(call.invocation);
    }

    /**
     * Returns the Reactor context for the method's publisher. From this point on, an outer transaction retains the
     * lease.
     */
    public Context createContext(Context context, OperationContext operation) {
        Context operationContext = context.put(OperationContext.class, operation);
        Lease lease = call.locks() == null ? null : operation.lease().orElse(null);
        if (lease == null) {
            return operationContext;
        }
        transaction.retain(lease);
        Context locked = LeaseContext.withLease(operationContext, lease);
        refuseCommit = () -> LeaseContext.markCancelled(locked);
        operation.onCancel(refuseCommit);
        return locked;
    }

    /** Ends a body whose work was cancelled. That may not stop a commit, whose outcome is then unknown. */
    public void abandon(OperationContext operation, CompletableFuture<?> body) {
        if (operation instanceof InterceptedCall commit && commit.commitState() == InterceptedCall.Commit.RUNNING) {
            // Such an operation cannot be cancelled, but its transaction must not go on without the lock
            refuseCommit.run();
            commit.onCommitEnded(InterceptedCall.Commit.UNKNOWN);
            log.warn(
                    "The caller of the operation {} has cancelled it during its commit, which may have happened. The operation is not undone.",
                    operation.id());
        }
        Throwable cause = operation.cancellation();
        body.completeExceptionally(
                cause == null ? new CancellationException("The subscription was cancelled.") : cause);
    }

    /** Returns the held leases that cover resources of this call. */
    private List<Lease> findEnclosingLeases(Map<Resource, Lease> heldLeases) {
        LockSet locks = call.locks();
        return locks == null
                ? List.of()
                : locks.resources().stream()
                        .map(heldLeases::get)
                        .filter(Objects::nonNull)
                        .toList();
    }

    /** Binds the enclosing leases to this thread, so that the operation re-enters them instead of waiting for them. */
    private void startWithin(
            @Nullable OperationContext outerOperation, List<Lease> heldLeases, Operation<@Nullable Object> operation) {
        try {
            track(Leases.callWithin(
                    heldLeases.stream()
                            .filter(lease -> lease.state() != LeaseState.RELEASED)
                            .toList(),
                    () -> start(outerOperation, operation)));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            fail(interrupted);
        } catch (Exception failure) {
            fail(failure);
        }
    }

    private OperationHandle<@Nullable Object> start(
            @Nullable OperationContext outerOperation, Operation<@Nullable Object> operation)
            throws InterruptedException {
        AtomicOperationExecutor executor = method.executor().get();
        if (outerOperation == null) {
            return executor.start(operation);
        }
        try {
            return outerOperation.start(operation);
        } catch (CancellationException cancellationCause) {
            throw cancellationCause;
        } catch (IllegalStateException operationEnded) {
            // The enclosing operation has ended, so its context no longer permits nesting
            return executor.submit(operation);
        }
    }

    private void track(OperationHandle<@Nullable Object> handle) {
        submitted.complete(handle);
        CompletableFuture<@Nullable Object> unused = handle.result().whenComplete((value, failure) -> {
            transaction.leave();
            if (failure == null) {
                result.complete(value);
            } else {
                fail(failure);
            }
        });
    }

    private void fail(Throwable failure) {
        transaction.leave();
        call.onEnded(failure);
        if (call.shouldSkip(failure)) {
            result.complete(null);
        } else {
            result.completeExceptionally(failure);
        }
    }

    private Object withSubscriberContext(Object returned) {
        return returned instanceof Publisher<?> rollback
                ? Mono.when(rollback).contextWrite(subscriberContext)
                : returned;
    }
}
