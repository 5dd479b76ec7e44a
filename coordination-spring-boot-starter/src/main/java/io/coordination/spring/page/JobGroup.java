package io.coordination.spring.page;

import io.coordination.spring.actuate.JobsReport;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Instances with the same jobs. They read the same rows of the store, so only the first one is asked for a report.
 *
 * @param report null if it has not answered
 */
record JobGroup(List<Snapshot> members, @Nullable JobsReport report) {

    /** The first instance waits for the store for 2 s. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Blocks for 3 s at most. The instance {@code self} comes first. */
    static List<JobGroup> ask(Instances instances, Collection<Snapshot> all, String self, String withHistory) {
        Collection<List<Snapshot>> groups = all.stream()
                .filter(snapshot -> snapshot.jobGroup() != null)
                .sorted(Comparator.comparing(snapshot -> !snapshot.node().equals(self)))
                .collect(Collectors.groupingBy(
                        snapshot -> Objects.requireNonNull(snapshot.jobGroup()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values();
        Map<String, Question.Answer> answers = instances.ask(
                groups.stream().map(members -> members.get(0).node()).toList(), Question.jobs(withHistory), TIMEOUT);
        return groups.stream()
                .map(members -> {
                    Question.Answer answer = answers.get(members.get(0).node());
                    return new JobGroup(members, answer == null ? null : answer.jobs());
                })
                .toList();
    }

    /** The instance that was asked. */
    String node() {
        return members.get(0).node();
    }
}
