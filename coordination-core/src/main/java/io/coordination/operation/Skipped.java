package io.coordination.operation;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reason why an operation is skipped.
 *
 * @param because the dependency that was skipped before this operation; null if the operation depends directly on
 *     {@code cause}
 * @param cause the id of the operation that did not succeed
 */
record Skipped(Turn turn, @Nullable Skipped because, String cause, Ending how) {

    private static final int LONGEST_PATH = 32;

    /**
     * Creates an exception with the path from the skipped operation to the unsuccessful one. The middle of a long path
     * is omitted.
     */
    DependencyFailedException exception() {
        List<String> path = new ArrayList<>();
        for (Skipped at = this; at != null && path.size() < LONGEST_PATH; at = at.because) {
            path.add(at.turn.id);
        }
        path.add(cause);
        return new DependencyFailedException(path, how.outcome(), how.failure());
    }
}
