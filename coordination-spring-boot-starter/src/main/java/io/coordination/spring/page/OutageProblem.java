package io.coordination.spring.page;

import io.coordination.spring.internal.monitoring.Phrases;
import io.coordination.spring.page.Snapshot.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Merges the problems of one outage. It goes by their ids and texts, because instances report nothing else. */
final class OutageProblem {

    private static final Set<String> STORE_CALLS = Set.of("store", "jobs");
    private static final Set<String> DATABASE_CALLS = Set.of("journal", "durable", "timers");
    private static final int MAX_CONSEQUENCES = 12;

    private OutageProblem() {}

    static Stream<Problem> merge(List<Problem> all) {
        List<Problem> failedCalls =
                all.stream().filter(OutageProblem::isFailedCall).toList();
        List<Problem> related =
                all.stream().filter(problem -> consequenceOf(problem) != null).toList();
        if (failedCalls.isEmpty() || related.size() == 1) {
            return all.stream();
        }
        String source =
                failedCalls.stream().map(OutageProblem::kindOf).anyMatch(STORE_CALLS::contains) ? "store" : "database";
        List<String> nodes = failedCalls.stream()
                .map(problem -> problem.id().split(" ", 2)[1])
                .distinct()
                .sorted()
                .toList();
        Map<String, String> details = new LinkedHashMap<>(failedCalls.get(0).details());
        details.put(
                "Consequences",
                related.stream()
                        .flatMap(problem -> Stream.ofNullable(consequenceOf(problem)))
                        .distinct()
                        .limit(MAX_CONSEQUENCES)
                        .collect(Collectors.joining("\n")));
        Problem outage = Problem.of(
                "store outage",
                "The " + source + " does not answer the calls of " + Phrases.instances(nodes) + ".",
                "Check the server and the connection pool. Until it answers, the dashboard shows the last values that it has read.",
                details);
        return Stream.concat(Stream.of(outage), all.stream().filter(problem -> consequenceOf(problem) == null));
    }

    private static String kindOf(Problem problem) {
        return problem.id().split(" ", 2)[0];
    }

    private static boolean isFailedCall(Problem problem) {
        return (STORE_CALLS.contains(kindOf(problem)) || DATABASE_CALLS.contains(kindOf(problem)))
                && problem.details().containsKey(Problem.CAUSE);
    }

    /** Returns null if an outage does not explain the problem. */
    private static @Nullable String consequenceOf(Problem problem) {
        return switch (kindOf(problem)) {
            case "store", "renewal" -> "No lock is granted, and held leases may expire.";
            case "jobs" -> isFailedCall(problem) ? "Jobs do not start." : null;
            case "journal" -> "Durable operations can neither begin nor be undone.";
            case "durable" -> "Durable messages are neither published nor handled.";
            case "timers" -> "Timers do not fire.";
            case "discovery" -> "New instances are not discovered.";
            case "leader", "fence", "waits" -> problem.sentence();
            case "job" -> problem.sentence().endsWith(" is overdue.") ? problem.sentence() : null;
            case "caches" -> problem.remedy().endsWith("Check the store.") ? problem.sentence() : null;
            default -> null;
        };
    }
}
