package io.coordination.process;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.JdbcTemplate;

/** Reads the steps that the instances have recorded, and adds violations to the history. Not thread-safe. */
final class RecordedSteps {

    enum Step {
        BEGUN,
        COMPLETED,
        UNDONE,
        HANDLED,
        TICK,
        DEPOSITED,
        UNFENCED,
        TIMER_SET,
        TIMER_FIRED,
        PRICE_SET,
        PRICE_CACHED
    }

    /** The subject of a step, such as a sale or a tick. */
    record Work(String key, long number) {}

    record Row(Step step, Work work, String product) {}

    private final Cluster cluster;
    private final JdbcTemplate jdbc;
    private final Set<String> reported = new HashSet<>();

    RecordedSteps(Cluster cluster) {
        this.cluster = cluster;
        this.jdbc = cluster.journal().jdbc();
    }

    void awaitAll(Set<Work> missing, String problem, Step... steps) {
        try {
            cluster.await("no " + problem, () -> {
                missing.removeAll(works(steps));
                return missing.isEmpty();
            });
        } catch (IllegalStateException timedOut) {
            report(missing.size() + " " + problem + ", such as "
                    + missing.iterator().next() + ".");
        }
    }

    void reportRepeated(String problem, Step... steps) {
        Set<Work> seen = new HashSet<>();
        for (Row row : rows(steps)) {
            if (!seen.add(row.work())) {
                report(problem.replace("%s", row.work().toString()));
            }
        }
    }

    /** Reports a violation once, although each check reads all steps. */
    void report(String violation) {
        if (reported.add(violation)) {
            cluster.history().addViolation(violation);
        }
    }

    Set<Work> works(Step... steps) {
        return rows(steps).stream().map(Row::work).collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns the rows of the given steps, in the order of their insertion. */
    List<Row> rows(Step... steps) {
        return jdbc
                .query(
                        "select kind, work_key, work_number, product from step order by id",
                        (row, index) -> new Row(
                                Step.valueOf(row.getString(1)),
                                new Work(row.getString(2), row.getLong(3)),
                                row.getString(4)))
                .stream()
                .filter(row -> List.of(steps).contains(row.step()))
                .toList();
    }
}
