package io.coordination.spring.method;

import io.coordination.CoordinationException;
import io.coordination.Internal;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Thrown at startup if methods annotated with {@code @WithLock}, {@code @AtomicOperation} or {@code @CausalListener}
 * are invalid. The message lists all problems found.
 */
public final class InvalidAnnotationException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param problems the problems, each naming its bean and method
     *
     * @hidden
     */
    @Internal
    public InvalidAnnotationException(List<String> problems) {
        super(buildMessage(problems), null);
    }

    private static String buildMessage(List<String> problems) {
        String heading = problems.size() == 1
                ? "Found an invalid method annotation:"
                : "Found " + problems.size() + " invalid method annotations:";
        return problems.stream()
                .map(problem -> System.lineSeparator() + "  - " + problem)
                .collect(Collectors.joining("", heading, ""));
    }
}
