package io.coordination.operation;

import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.util.Objects;

/** The lock under which an operation runs. */
record OperationLock(Resource resource, LockOptions options) {

    OperationLock {
        Objects.requireNonNull(resource, "resource");
        Objects.requireNonNull(options, "options");
    }
}
