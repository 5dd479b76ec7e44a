package io.coordination.spring.internal.operation;

import io.coordination.operation.Operation;
import io.coordination.operation.OperationContext;
import io.coordination.operation.OperationHandle;
import io.coordination.operation.OperationInterceptor.Result;
import io.coordination.spring.internal.annotation.MethodCall;
import io.coordination.spring.internal.lock.RunningTransaction;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * Runs a method as an operation, until it returns or its {@code CompletionStage} completes. The calling thread waits
 * until the executor admits the operation, and then invokes the method. Canceling the operation does not cancel the
 * stage, because the stage would then complete while the work is still running. The method detects cancellation through
 * its {@link OperationContext}.
 */
public record BlockingOperation(OperationMethod method, RunningTransaction transaction) implements MethodCall {

    @Override
    public @Nullable Object run(MethodInvocation invocation) throws Throwable {
        OperationCall call = new OperationCall(method, invocation);
        return method.result().isStage() ? runUntilCompleted(call) : runUntilReturned(call);
    }

    @SuppressWarnings("NullAway") // it does not see that the type argument is nullable
    private @Nullable Object runUntilReturned(OperationCall call) throws Throwable {
        Result result;
        try {
            result = await(start(Operation.of(method.name(), context -> call.proceed(context, transaction)), call));
            if (result.failure() instanceof InterruptedException interrupted && !call.hasStarted()) {
                throw interrupted;
            }
        } catch (InterruptedException interrupted) {
            throw call.toInterruptedException(interrupted);
        }
        call.onEnded(result.failure());
        if (call.shouldSkip(result.failure())) {
            return method.result().skippedResult();
        }
        if (result.failure() != null) {
            throw result.failure();
        }
        return result.value();
    }

    private @Nullable Object runUntilCompleted(OperationCall call) throws InterruptedException {
        OperationHandle<@Nullable Object> handle;
        try {
            handle = start(Operation.ofAsync(method.name(), context -> invokeForStage(call, context)), call);
        } catch (InterruptedException interrupted) {
            throw call.toInterruptedException(interrupted);
        }
        CompletableFuture<@Nullable Object> result = handle.result();
        Throwable failure = result.isCompletedExceptionally() ? await(handle).failure() : null;
        call.onEnded(failure);
        return call.shouldSkip(failure) ? method.result().skippedResult() : result;
    }

    private OperationHandle<@Nullable Object> start(Operation<@Nullable Object> operation, OperationCall call)
            throws InterruptedException {
        return method.executor().get().start(call.configure(operation, UnaryOperator.identity()));
    }

    @SuppressWarnings("unchecked")
    private CompletionStage<@Nullable Object> invokeForStage(OperationCall call, OperationContext context)
            throws Exception {
        Object stage = call.proceed(context, transaction);
        if (stage == null) {
            throw new IllegalStateException(method.method() + " returned null instead of a stage.");
        }
        return ((CompletionStage<@Nullable Object>) stage).whenComplete((value, failure) -> call.onEnded(failure));
    }

    /** Returns the exception exactly as the body has thrown it. A duplicate that joins a running operation has to wait. */
    @SuppressWarnings("EmptyCatch") // the result holds the same failure, unwrapped
    private static Result await(OperationHandle<?> handle) throws InterruptedException {
        if (!handle.result().isDone()) {
            try {
                handle.await();
            } catch (RuntimeException | Error failure) {
                // Reported through the result below
            }
        }
        return handle.result().handle(Result::new).join();
    }
}
