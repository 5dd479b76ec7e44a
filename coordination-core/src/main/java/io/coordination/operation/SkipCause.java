package io.coordination.operation;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reason why an operation is skipped.
 *
 * @param skippedDependency the dependency that was skipped before this operation; null if the operation depends
 *     directly on {@code cause}
 * @param cause the id of the operation that did not succeed
 */
record SkipCause(OperationTask task, @Nullable SkipCause skippedDependency, String cause, Completion completion) {

    private static final int MAX_PATH_LENGTH = 32;

    /**
     * Creates an exception with the path from the skipped operation to the unsuccessful one. The middle of a long path
     * is omitted.
     */
    DependencyFailedException toException() {
        List<String> path = new ArrayList<>();
        for (SkipCause current = this;
                current != null && path.size() < MAX_PATH_LENGTH;
                current = current.skippedDependency) {
            path.add(current.task.id);
        }
        path.add(cause);
        return new DependencyFailedException(path, completion.outcome(), completion.failure());
    }
}
