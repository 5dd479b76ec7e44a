package io.coordination.spring.method;

import io.coordination.CoordinationException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Thrown at start-up when methods annotated with {@code @WithLock}, {@code @AtomicOperation} or {@code @CausalListener} cannot work. Its message
 * lists everything found.
 */
public final class InvalidAnnotationException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    /** @param problems each with its bean and method */
    InvalidAnnotationException(List<String> problems) {
        super(inWords(problems), null);
    }

    private static String inWords(List<String> problems) {
        String heading = problems.size() == 1
                ? "The annotation of a method cannot work:"
                : problems.size() + " annotations of methods cannot work:";
        return problems.stream()
                .map(problem -> System.lineSeparator() + "  - " + problem)
                .collect(Collectors.joining("", heading, ""));
    }
}
