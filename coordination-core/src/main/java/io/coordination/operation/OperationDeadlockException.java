package io.coordination.operation;

import io.coordination.CoordinationException;
import java.util.List;

/** Thrown instead of waiting forever when operations wait for each other. */
public final class OperationDeadlockException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    private final transient List<String> path;

    OperationDeadlockException(List<String> path) {
        super(
                "The operations wait for each other: " + DependencyOrder.formatPath(path)
                        + ". Acquire keys and wait for operations in a consistent order, or do not wait within"
                        + " an operation.",
                null);
        this.path = List.copyOf(path);
    }

    /** {@return the ids along the cycle, with the first one repeated at the end} */
    public List<String> path() {
        return path;
    }
}
