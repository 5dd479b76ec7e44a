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
 * Instances with the same jobs. They read the same rows of the store, so only the first one is queried.
 *
 * @param report null if it has not responded
 */
record JobGroup(List<Snapshot> snapshots, @Nullable JobsReport report) {

    /** The first instance waits for the store for 2 s. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Blocks for 3 s at most. The instance {@code self} comes first. */
    static List<JobGroup> query(InstanceRequests instances, Collection<Snapshot> all, String self, String withHistory) {
        Collection<List<Snapshot>> groups = all.stream()
                .filter(snapshot -> snapshot.jobGroup() != null)
                .sorted(Comparator.comparing(snapshot -> !snapshot.node().equals(self)))
                .collect(Collectors.groupingBy(
                        snapshot -> Objects.requireNonNull(snapshot.jobGroup()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values();
        Map<String, Request.Response> responses = instances.send(
                groups.stream().map(snapshots -> snapshots.get(0).node()).toList(),
                Request.forJobs(withHistory),
                TIMEOUT);
        return groups.stream()
                .map(snapshots -> {
                    Request.Response response = responses.get(snapshots.get(0).node());
                    return new JobGroup(snapshots, response == null ? null : response.jobs());
                })
                .toList();
    }

    /** The instance that was queried. */
    String node() {
        return snapshots.get(0).node();
    }
}
