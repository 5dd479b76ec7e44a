package io.coordination.spring.surroundings;

import io.coordination.operation.Operation;
import io.coordination.operation.OperationSurroundings;
import io.micrometer.context.ContextSnapshot;
import io.micrometer.context.ContextSnapshotFactory;

/**
 * Propagates the thread-locals registered with Micrometer's context propagation from the thread that submits an
 * operation to the threads that run it. Thread-locals that are not set on the submitting thread are cleared.
 */
public final class PropagatedContext implements OperationSurroundings {

    private final ContextSnapshotFactory factory;

    public PropagatedContext(ContextSnapshotFactory factory) {
        this.factory = factory;
    }

    @Override
    public Surrounding of(String id, Operation<?> operation) {
        ContextSnapshot snapshot = factory.captureAll();
        return () -> {
            ContextSnapshot.Scope scope = snapshot.setThreadLocals();
            return scope::close;
        };
    }
}
