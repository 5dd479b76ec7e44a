package io.coordination.journal;

import io.coordination.operation.OperationInterceptor;
import org.jspecify.annotations.Nullable;

/** The interceptor of a call that is recorded in the journal as a step of an attempt. */
interface JournaledInterceptor extends OperationInterceptor {

    RunningAttempt attempt();

    /** Writes the step's success record within the transaction that its body has begun. */
    void recordSuccessIn(Journal.Transaction transaction, @Nullable Object result);
}
