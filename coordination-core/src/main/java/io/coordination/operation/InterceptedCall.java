package io.coordination.operation;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One call of an operation, as its {@link OperationInterceptor} sees it. Not for applications. Safe for any thread. */
public final class InterceptedCall {

    private final OperationCall<?> call;

    InterceptedCall(OperationCall<?> call) {
        this.call = call;
    }

    /** {@return the call that has this context; null for the context of an application's own executor} */
    public static @Nullable InterceptedCall of(@Nullable OperationContext context) {
        return context instanceof OperationCall<?> call ? new InterceptedCall(call) : null;
    }

    public OperationContext context() {
        return call;
    }

    public Operation<?> operation() {
        return call.operation;
    }

    public OperationOptions options() {
        return call.options;
    }

    /** {@return the given or generated id} Unlike {@link OperationContext#id}, it does not make the executor remember a generated one. */
    public String id() {
        return call.id;
    }

    public boolean isAsync() {
        return call.operation.isAsync();
    }

    /** {@return the call whose failure undoes this one; null if there is none} */
    public @Nullable InterceptedCall outer() {
        return call.isForRollback ? null : of((OperationCall<?>) call.outer);
    }

    public @Nullable OperationInterceptor interceptor() {
        return call.interceptor;
    }

    /** Intercepts the rest of a running call, unless it has an interceptor. Returns the one that it has afterwards. */
    public OperationInterceptor interceptIfAbsent(OperationInterceptor interceptor) {
        return call.owner.locked(() -> {
            OperationInterceptor present = Objects.requireNonNullElse(call.interceptor, interceptor);
            call.interceptor = present;
            return present;
        });
    }

    /** Declares that the body is a rollback. Operations that it calls then stand on their own. */
    public void markAsRollback() {
        boolean unused = call.owner.locked(() -> call.isRollback = true);
    }

    public boolean isUndoing() {
        return call.undoing != null;
    }

    /** {@return whether it was called in a transaction that has not ended} */
    public boolean isInTransaction() {
        return call.owner.locked(() -> call.forgetTransaction != null);
    }

    /** {@return whether it has succeeded, and was not lost with a transaction since} */
    public boolean hasSucceeded() {
        return call.owner.locked(() -> call.begun().hasSucceeded());
    }

    /**
     * Waits for the operations that still run within this one. From then on, no time-out or cancellation ends this attempt.
     *
     * @return false if it was cancelled before
     */
    public boolean beginCommit() {
        return call.owner.beginCommit(call);
    }

    /** {@return the exception for a call whose id is taken} */
    public OperationRejectedException duplicate(String message) {
        return new OperationRejectedException(call.id, OperationRejectedException.Reason.DUPLICATE, List.of(), message);
    }
}
