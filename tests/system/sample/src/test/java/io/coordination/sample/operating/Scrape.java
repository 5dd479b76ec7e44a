package io.coordination.sample.operating;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A parsed Prometheus scrape: the labels of all series, by metric. */
record Scrape(Map<String, List<Map<String, String>>> series) {

    private static final Pattern LINE = Pattern.compile("(?m)^(\\w+)(?:\\{(.*)})? \\S+$");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:[^\"\\\\]|\\\\.)*)\"");

    /** The labels that Prometheus adds to every series. */
    private static final Set<String> TARGET_LABELS = Set.of("job", "instance");

    static Scrape read(String text) {
        return new Scrape(LINE.matcher(text)
                .results()
                .collect(groupingBy(line -> line.group(1), mapping(line -> parseLabels(line.group(2)), toList()))));
    }

    /** The metrics, labels and label values that the query uses and this scrape lacks. */
    Set<String> findMissing(Query query) {
        Set<String> missing = new TreeSet<>();
        for (Query.Selector selector : query.selectors()) {
            List<Map<String, String>> found = series.getOrDefault(selector.metric(), List.of());
            if (found.stream().noneMatch(selector::matches)) {
                missing.add(selector.toString());
            }
            query.labels().stream()
                    .filter(label -> !TARGET_LABELS.contains(label))
                    .filter(label -> found.stream().noneMatch(labels -> labels.containsKey(label)))
                    .forEach(label -> missing.add(selector.metric() + " by " + label));
        }
        return missing;
    }

    private static Map<String, String> parseLabels(String text) {
        Map<String, String> labels = new TreeMap<>();
        if (text != null) {
            LABEL.matcher(text).results().forEach((MatchResult label) -> labels.put(label.group(1), label.group(2)));
        }
        return labels;
    }
}
