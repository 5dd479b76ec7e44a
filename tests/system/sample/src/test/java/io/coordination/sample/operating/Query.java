package io.coordination.sample.operating;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The metrics and labels that a PromQL query uses.
 *
 * @param labels the labels in its {@code by} clauses and in its templates
 */
record Query(String text, List<Selector> selectors, Set<String> labels) {

    private static final Pattern SELECTOR = Pattern.compile("\\b((?:coordination|process)_\\w+)(?:\\{([^}]*)})?");
    private static final Pattern BY_CLAUSE = Pattern.compile("\\bby \\(([^)]*)\\)");
    private static final Pattern TEMPLATE_LABEL = Pattern.compile("\\{\\{ *(?:\\$labels\\.)?(\\w+) *}}");

    /**
     * Parses a query.
     *
     * @param templates the legends or annotations of the query, which refer to labels in double braces
     */
    static Query of(String text, List<String> templates) {
        List<Selector> selectors = SELECTOR.matcher(text)
                .results()
                .map(match -> Selector.of(match.group(1), match.group(2)))
                .toList();
        Set<String> labels = new TreeSet<>();
        BY_CLAUSE
                .matcher(text)
                .results()
                .forEach(match -> labels.addAll(List.of(match.group(1).split(", *"))));
        templates.forEach(
                template -> TEMPLATE_LABEL.matcher(template).results().forEach(match -> labels.add(match.group(1))));
        return new Query(text, selectors, labels);
    }

    /** A metric name with its label matchers. */
    record Selector(String metric, List<Matcher> matchers) {

        private static final Pattern MATCHER = Pattern.compile("(\\w+)(=~|!~|!=|=)\"([^\"]*)\"");

        static Selector of(String metric, String matchers) {
            return new Selector(
                    metric,
                    MATCHER.matcher(matchers == null ? "" : matchers)
                            .results()
                            // Dashboard variables match the labels that Prometheus adds
                            .filter(match -> !match.group(3).startsWith("$"))
                            .map(match -> new Matcher(match.group(1), match.group(2), match.group(3)))
                            .toList());
        }

        boolean matches(Map<String, String> labels) {
            return matchers.stream().allMatch(matcher -> matcher.matches(labels.get(matcher.label())));
        }
    }

    record Matcher(String label, String operator, String value) {

        /** A negative matcher only requires that the label exists. */
        boolean matches(String actual) {
            if (actual == null) {
                return false;
            }
            return switch (operator) {
                case "=" -> actual.equals(value);
                case "=~" -> actual.matches(value);
                default -> true;
            };
        }
    }
}
