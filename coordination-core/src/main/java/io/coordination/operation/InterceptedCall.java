package io.coordination.operation;

import org.jspecify.annotations.Nullable;

/** One call of an operation, as its {@link OperationInterceptor} sees it. Not for applications. Safe for any thread. */
public interface InterceptedCall {

    /** The context of a call that can be intercepted. */
    interface Source {
        InterceptedCall intercepted();
    }

    /** {@return the call that has this context; null for none, or for the context of an application's own executor} */
    static @Nullable InterceptedCall of(@Nullable OperationContext context) {
        return context instanceof Source call ? call.intercepted() : null;
    }

    OperationContext context();

    Operation<?> operation();

    OperationOptions options();

    /** {@return the given or generated id} Unlike {@link OperationContext#id}, it does not make the executor remember a generated one. */
    String id();

    boolean isAsync();

    /** {@return the call whose failure undoes this one; null if there is none} */
    @Nullable
    InterceptedCall outer();

    /** {@return the outermost of the calls whose failure undoes this one, or this one} */
    default InterceptedCall outermost() {
        InterceptedCall outer = outer();
        return outer == null ? this : outer.outermost();
    }

    @Nullable
    OperationInterceptor interceptor();

    /** Intercepts the rest of a running call, unless it has an interceptor. Returns the one that it has afterwards. */
    OperationInterceptor interceptIfAbsent(OperationInterceptor interceptor);

    /** Declares that the body is a rollback. Operations that it calls then stand on their own. */
    void markAsRollback();

    boolean isUndoing();

    /** {@return whether it was called in a transaction that has not ended} */
    boolean isInTransaction();

    /** {@return whether it has succeeded, and was not lost with a transaction since} */
    boolean hasSucceeded();

    /**
     * Waits for the operations that still run within this one. From then on, no time-out or cancellation ends this attempt.
     *
     * @return false if it was cancelled before
     */
    boolean beginCommit();

    /** {@return the exception for a call whose id is taken} */
    OperationRejectedException duplicate(String message);
}
