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
 * A group of instances with the same jobs. They all read the same rows from the store, so only the first instance is
 * queried.
 *
 * @param report null if the queried instance did not respond
 */
record JobGroup(List<Snapshot> snapshots, @Nullable JobsReport report) {

    /** Longer than the 2 s for which the queried instance may wait for the store. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Queries one instance of each group, preferring {@code self}. Blocks for at most 3 s. */
    static List<JobGroup> query(
            InstanceRequests instances, Collection<Snapshot> allSnapshots, String self, String jobWithHistory) {
        Collection<List<Snapshot>> groups = allSnapshots.stream()
                .filter(snapshot -> snapshot.jobGroup() != null)
                .sorted(Comparator.comparing(snapshot -> !snapshot.node().equals(self)))
                .collect(Collectors.groupingBy(
                        snapshot -> Objects.requireNonNull(snapshot.jobGroup()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values();
        Map<String, Request.Response> responses = instances.send(
                groups.stream().map(snapshots -> snapshots.get(0).node()).toList(),
                Request.forJobs(jobWithHistory),
                TIMEOUT);
        return groups.stream()
                .map(snapshots -> {
                    Request.Response response = responses.get(snapshots.get(0).node());
                    return new JobGroup(snapshots, response == null ? null : response.jobs());
                })
                .toList();
    }

    /** Returns the node id of the queried instance. */
    String node() {
        return snapshots.get(0).node();
    }
}
