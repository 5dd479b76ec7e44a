package io.coordination.operation.internal;

import io.coordination.operation.OperationBody;
import io.coordination.operation.OperationContext;
import org.jspecify.annotations.Nullable;

/** The body of an operation that does the work of another one. Logs and traces show the id of that other operation. */
public record WorksForOperation<T extends @Nullable Object>(String operationId, OperationBody<T> body)
        implements OperationBody<T> {

    @Override
    public T run(OperationContext context) throws Exception {
        return body.run(context);
    }
}
