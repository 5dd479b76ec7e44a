package io.coordination.operation;

import io.coordination.Internal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Participates in one call of an operation and may change its outcome. Durable operations use an interceptor to write
 * their journal.
 *
 * <p>The methods are called on the threads that run the call, one at a time, and may block.
 *
 * @hidden
 */
@Internal
public interface OperationInterceptor {

    /**
     * Creates an interceptor for each call of the {@link Operation} on which it is set.
     *
     * @hidden
     */
    interface Factory {

        /** Called on the body's thread once the call has its execution slot and its lease. */
        OperationInterceptor create(InterceptedCall call);

        /** {@return whether a call may join another call with the same id} If not, it is refused as a duplicate. */
        boolean mayJoin(Factory other);

        /**
         * {@return whether the application has declared a rollback} If not, the operation's internal rollback is not
         * reported.
         */
        boolean hasRollback();
    }

    /**
     * The result of a body.
     *
     * @param failure the failure, or null if the body returned the value
     * @hidden
     */
    record Result(@Nullable Object value, @Nullable Throwable failure) {}

    /**
     * Called before each attempt. Returns a result to use instead of running the body, or null to run the body. If this
     * method throws, the body does not run.
     */
    default @Nullable Result beforeBody() throws InterruptedException {
        return null;
    }

    /** Called when an attempt has returned or thrown, or its stage has completed, to look up how its commit has ended. */
    default Result resolveCommit(Result result) {
        return result;
    }

    /** Called to record the decided outcome of an attempt. Returns another failure if the record has failed. */
    Result afterBody(Result result);

    /** Called instead of the operation's rollback. */
    default void undo(Rollback rollback, RollbackContext context) throws Exception {
        rollback.undo(context);
    }

    /**
     * {@return the time for which a rollback waits for a lock that the operation has lost; null for the usual time} If
     * the lock is still busy then, {@link #leaveRollback} is called instead of {@link #undo}.
     */
    default @Nullable Duration lostLockWait() {
        return null;
    }

    /** Called, possibly twice, if the call has failed and its rollback must never run. Must not throw. */
    default void skipRollback() {}

    /** Leaves the rollback to the next holder of the lock. */
    default void leaveRollback(RollbackContext context) {}

    /** Called when an operation that has a rollback but no interceptor starts directly within this one. */
    default void onNestedOperation(String name) {}

    /**
     * Called after all rollbacks, before the leases are released. Not called if the executor is closed first. Must not
     * throw.
     */
    void onEnded();

    /** See {@link OperationContext#attemptId}. */
    String attemptId();
}
