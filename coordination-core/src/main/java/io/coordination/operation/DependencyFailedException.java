package io.coordination.operation;

import io.coordination.CoordinationException;
import io.coordination.runtime.LogText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Thrown when an operation was skipped because one of its dependencies did not succeed. Its body never ran. */
public final class DependencyFailedException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    private final transient List<String> path;

    DependencyFailedException(List<String> path, OperationOutcome outcome, @Nullable Throwable rootCause) {
        super(
                "The operation " + LogText.of(path.get(0)) + " was skipped: " + DependencyOrder.formatPath(path)
                        + ", and "
                        + LogText.of(path.getLast()) + " ended as " + outcome
                        + ". Fix the cause and resubmit both, or depend on its completion with"
                        + " Dependency.onEndOf.",
                rootCause);
        this.path = List.copyOf(path);
    }

    /** {@return the chain of ids from the skipped operation to the one that did not succeed} */
    public List<String> path() {
        return path;
    }
}
