package io.coordination.operation;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The work of an operation, which is finished when the returned stage completes. */
@FunctionalInterface
public interface AsyncOperationBody<T extends @Nullable Object> {

    /**
     * Starts the work without waiting for it to finish. The operation keeps its execution slot until the stage
     * completes, and {@link OperationContext#onCancel} signals when the work should end early. Must not return null.
     */
    CompletionStage<T> start(OperationContext context) throws Exception;
}
