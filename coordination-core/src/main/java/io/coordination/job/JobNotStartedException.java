package io.coordination.job;

import io.coordination.CoordinationException;

/**
 * Thrown when a {@linkplain JobTick tick} was due but the store did not respond. Thrown only for jobs whose
 * {@code onStoreFailure} is {@code FAIL}.
 */
public class JobNotStartedException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception for the given job method and tick. */
    public JobNotStartedException(String method, JobTick tick) {
        super(method + " did not run at " + tick.time() + ": the store is unavailable. Check the store.", null);
    }
}
