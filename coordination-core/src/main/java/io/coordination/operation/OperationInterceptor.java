package io.coordination.operation;

import io.coordination.lock.LockOptions;
import org.jspecify.annotations.Nullable;

/**
 * Takes part in one call of an operation, and may change its outcome. Durable operations write their journal this way. Not for applications.
 *
 * <p>Threads: called on the threads that run the call, one at a time. Blocking: may block.
 */
public interface OperationInterceptor {

    /** Belongs to an {@link Operation}, and creates the interceptor of each call. */
    interface Factory {

        /** Called on the thread of the body, when the call has its turn and its lease. */
        OperationInterceptor create(InterceptedCall call);

        /** {@return whether a call may join one with the same id} If not, it is refused as a duplicate. */
        boolean mayJoin(Factory other);

        /** {@return whether the application has declared a rollback} If not, the one that the operation has is not reported. */
        boolean hasRollback();

        /** {@return the options with which a lock of the operation is acquired} */
        LockOptions lockOptions(LockOptions given);
    }

    /**
     * The end of a body.
     *
     * @param failure null if the body has returned the value
     */
    record Result(@Nullable Object value, @Nullable Throwable failure) {}

    /** Called before each attempt. Returns a result in place of the body's, or null to run the body. If it throws, the body does not run. */
    default @Nullable Result beforeBody() throws InterruptedException {
        return null;
    }

    /** Called when an attempt has returned or thrown, or its stage has completed. Returns the result that counts. */
    Result afterBody(Result result);

    /** Called in place of the operation's rollback. */
    default void undo(Rollback rollback, RollbackContext context) throws Exception {
        rollback.undo(context);
    }

    /** An operation with a rollback and without an interceptor begins directly within this one. */
    default void nested(String name) {}

    /** Called after all rollbacks, before the leases are released. Not called if the executor is closed first. Must not throw. */
    void ended();

    /** As {@link OperationContext#attemptId}. */
    String attemptId();
}
