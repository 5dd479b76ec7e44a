package io.coordination.spring.autoconfigure.internal.startup;

import io.coordination.CoordinationException;
import io.coordination.channel.LinkException;
import io.coordination.jdbc.internal.dialect.SetupException;
import io.coordination.peer.DataDirectoryException;
import io.coordination.spring.internal.store.MissingNameException;
import io.coordination.spring.internal.store.MissingStore;
import io.coordination.spring.method.InvalidAnnotationException;
import java.util.Collection;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains startup failures caused by the coordination starter. */
public final class CoordinationFailureAnalyzer extends AbstractFailureAnalyzer<Throwable> {

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable failure, Throwable outermost) {
        SetupException setup = findCause(failure, SetupException.class);
        CoordinationException cause = findCause(failure, CoordinationException.class);
        if (setup != null) {
            return new FailureAnalysis(
                    setup.getReason(),
                    "Fix the problem described above. See the property " + setup.getName() + ".",
                    setup);
        }
        if (cause == null) {
            return null;
        }
        String problem = String.valueOf(cause.getMessage());
        return switch (cause) {
            case LinkException _ ->
                new FailureAnalysis(
                        problem,
                        "Fix the problem described above. With a database or Redis,"
                                + " coordination.peers.enabled=false starts the application without links."
                                + " It then shares locks, but no messages.",
                        cause);
            case MissingStore.MissingStoreException _, MissingNameException _ -> {
                // The first paragraph is the problem, and the others are the remedy
                String[] parts = problem.split("\n\n", 2);
                yield new FailureAnalysis(parts[0], parts[1], cause);
            }
            case DataDirectoryException _, BootVersionCheck.UnsupportedBootException _ ->
                new FailureAnalysis(problem, null, cause);
            case SeveralLeaseStoresException _ ->
                new FailureAnalysis(
                        problem,
                        "Remove all but one of these beans, or mark the one to use with @Primary."
                                + " Two stores would each grant the same lock.",
                        cause);
            case InvalidAnnotationException _ ->
                new FailureAnalysis(
                        problem,
                        "Change the annotations, or the settings under coordination, as described for each"
                                + " problem. A method that Spring cannot intercept can acquire its lock or run its"
                                + " operation programmatically: DistributedLockManager.run(...),"
                                + " AtomicOperationExecutor.execute(...).",
                        cause);
            default -> null;
        };
    }

    /** Thrown at startup when the application defines several lease stores and none of them is primary. */
    public static final class SeveralLeaseStoresException extends CoordinationException {

        private static final long serialVersionUID = 1L;

        public SeveralLeaseStoresException(Collection<String> beans) {
            super(
                    "Locks need exactly one lease store, but the application defines " + beans.size() + ":"
                            + beans.stream()
                                    .map(bean -> System.lineSeparator() + "    - " + bean)
                                    .collect(Collectors.joining()),
                    null);
        }
    }
}
