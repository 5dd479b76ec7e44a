package io.coordination.operation;

import java.util.concurrent.CompletableFuture;

/** The body of the operation that runs a failed rollback again. As a future, it completes with the first success. */
final class RollbackRetry extends CompletableFuture<Boolean> implements OperationBody<Boolean> {

    private final Rollback rollback;
    private final RollbackContext context;
    private final OperationSurroundings.Surrounding surrounding;

    RollbackRetry(Rollback rollback, RollbackContext context, OperationSurroundings.Surrounding surrounding) {
        this.rollback = rollback;
        this.context = context;
        this.surrounding = surrounding;
    }

    @Override
    @SuppressWarnings("try") // the scope is not referenced, only closed
    public Boolean run(OperationContext operationContext) throws Exception {
        try (OperationSurroundings.Scope scope = surrounding.enter()) {
            rollback.undo(operationContext.lease().map(context::withLease).orElse(context));
        }
        complete(true);
        return true;
    }
}
