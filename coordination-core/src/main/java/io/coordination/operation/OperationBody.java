package io.coordination.operation;

import org.jspecify.annotations.Nullable;

/** The work of an operation, which is finished when the body returns. */
@FunctionalInterface
public interface OperationBody<T extends @Nullable Object> {

    /** Performs the work. An interrupt or {@link OperationContext#isCancelled()} signals that it should end early. */
    T run(OperationContext context) throws Exception;
}
