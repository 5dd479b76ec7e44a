package io.coordination.job;

import io.coordination.CoordinationException;

/** A tick was due, but the store did not answer. Only a job whose {@code onStoreFailure} is {@code FAIL} throws it. */
public class JobNotStartedException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    /** Names the method of the job, and the tick. */
    public JobNotStartedException(String method, JobTick tick) {
        super(method + " did not run at " + tick.time() + ": the store does not answer. Check the store.", null);
    }
}
