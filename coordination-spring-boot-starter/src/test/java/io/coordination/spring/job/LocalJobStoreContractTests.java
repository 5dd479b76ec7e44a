package io.coordination.spring.job;

import io.coordination.job.JobStore;
import io.coordination.job.LocalJobStore;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.test.JobStoreContract;

class LocalJobStoreContractTests extends JobStoreContract {

    private final JobStore store = new LocalJobStore(new SystemTimeSource());

    @Override
    protected JobStore store() {
        return store;
    }
}
