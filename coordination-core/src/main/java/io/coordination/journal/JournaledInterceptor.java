package io.coordination.journal;

import io.coordination.operation.OperationInterceptor;
import org.jspecify.annotations.Nullable;

/** The interceptor of a call that is a step of an attempt. */
interface JournaledInterceptor extends OperationInterceptor {

    RunningAttempt attempt();

    /** Writes the success of the step in the transaction begun by its body. */
    void succeedIn(Journal.Transaction transaction, @Nullable Object result);
}
