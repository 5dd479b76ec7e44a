package io.coordination.spring.page;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.spring.actuate.Diagnosis;
import io.coordination.spring.internal.monitoring.Phrases;
import io.coordination.spring.page.Snapshot.DeadLetterRow;
import io.coordination.spring.page.Snapshot.Event;
import io.coordination.spring.page.Snapshot.Link;
import io.coordination.spring.page.Snapshot.Problem;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The JSON model of the dashboard, combining the state of all instances.
 *
 * @param timeline the events as reported by each instance
 * @param events the same events, with one row for all reports and repetitions of each
 * @param durableOperations absent if the instance that serves the dashboard has no durable operations
 * @param scheduledJobs absent if no instance has a job
 * @param timers absent if the application uses no timers
 * @param found absent without a search
 * @param readOnly whether the instance that serves the dashboard offers no actions
 */
record Overview(
        String askedAt,
        List<Problem> problems,
        List<Instance> instances,
        List<WaitGraph.Row> locks,
        List<Snapshot.Permits> permits,
        List<Snapshot.Leader> leaders,
        List<Snapshot.Operation> operations,
        List<Snapshot.State> states,
        List<Snapshot.CacheRow> caches,
        List<DeadLetterRow> deadLetters,
        List<Event> timeline,
        List<MergedEvent> events,
        ActivitySection.Charts charts,
        List<ActivitySection.ContendedLock> contendedLocks,
        List<DurableSection.Listener> durableListeners,
        List<DurableSection.DeadLetterEntry> storedDeadLetters,
        @JsonInclude(JsonInclude.Include.NON_NULL) JournalSection.@Nullable Rows durableOperations,
        @JsonInclude(JsonInclude.Include.NON_NULL) JobSection.@Nullable Rows scheduledJobs,
        @JsonInclude(JsonInclude.Include.NON_NULL) TimerSection.@Nullable Rows timers,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SearchResults found,
        boolean readOnly,
        boolean dataHidden)
        implements OperationResponseBody {
    private static final int MAX_ROWS = 50;

    /**
     * @param links only the links that are down or routed through the store
     * @param recovered absent if the instance has no durable operations
     */
    record Instance(
            String node,
            boolean answers,
            String version,
            int held,
            int waiting,
            List<Link> links,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Long recovered) {}

    static Overview of(
            String self,
            List<String> nodes,
            Map<String, Snapshot> snapshots,
            WaitGraph graph,
            DurableSection durable,
            @Nullable JournalSection journal,
            JobSection jobs,
            TimerSection.Report timers,
            @Nullable SearchResults found,
            PageSettings settings) {
        Collection<Snapshot> allSnapshots = snapshots.values();
        Set<String> knownNodes = new TreeSet<>(nodes);
        flatten(allSnapshots, Snapshot::links).forEach(link -> knownNodes.add(link.node()));
        List<Problem> unreachable = knownNodes.stream()
                .flatMap(node -> unreachableProblem(node, snapshots))
                .toList();
        Set<String> reportedIds = unreachable.stream().map(Problem::id).collect(Collectors.toCollection(HashSet::new));
        List<Event> events = flatten(allSnapshots, Snapshot::timeline)
                .sorted(Comparator.comparingLong(Event::millis))
                .toList();
        ActivitySection activity = new ActivitySection(allSnapshots, self);
        List<Problem> allProblems = Stream.of(
                        unreachable.stream(),
                        graph.problems().stream(),
                        Stream.ofNullable(journal).flatMap(JournalSection::problems),
                        durable.problems(),
                        timers.problems().stream(),
                        flatten(allSnapshots, Snapshot::problems).filter(problem -> reportedIds.add(problem.id())),
                        jobs.problems())
                .flatMap(problems -> problems)
                // An unavailable store causes most other problems, so it comes first
                .sorted(Comparator.comparing(problem -> !Diagnosis.concernsStore(problem.id())))
                .toList();
        return new Overview(
                self,
                OutageProblem.merge(allProblems).limit(MAX_ROWS).toList(),
                knownNodes.stream()
                        .map(node -> instance(node, snapshots.get(node)))
                        .toList(),
                graph.rows(MAX_ROWS),
                permits(allSnapshots, settings),
                flatten(allSnapshots, Snapshot::leaders).toList(),
                flatten(allSnapshots, Snapshot::operations)
                        .sorted(Comparator.comparingLong(Snapshot.Operation::millis)
                                .reversed())
                        .limit(MAX_ROWS)
                        .toList(),
                flatten(allSnapshots, Snapshot::states).limit(MAX_ROWS).toList(),
                flatten(allSnapshots, Snapshot::caches)
                        .sorted(Comparator.comparing(Snapshot.CacheRow::name).thenComparing(Snapshot.CacheRow::node))
                        .limit(MAX_ROWS)
                        .toList(),
                flatten(allSnapshots, Snapshot::deadLetters).limit(MAX_ROWS).toList(),
                events.stream().limit(MAX_ROWS).toList(),
                MergedEvent.merge(events, MAX_ROWS),
                activity.charts(),
                activity.contendedLocks(settings),
                durable.listeners().limit(MAX_ROWS).toList(),
                durable.letters().limit(MAX_ROWS).toList(),
                journal == null ? null : journal.rows(),
                jobs.rows(),
                timers.rows(),
                found,
                allSnapshots.stream().allMatch(snapshot -> snapshot.actionToken() == null),
                settings.hideData());
    }

    private static List<Snapshot.Permits> permits(Collection<Snapshot> allSnapshots, PageSettings settings) {
        return flatten(allSnapshots, Snapshot::permits)
                .collect(Collectors.toMap(
                        lock -> List.of(lock.name(), lock.key()), lock -> lock, Snapshot.Permits::plus))
                .values()
                .stream()
                .sorted(Snapshot.Permits.BUSIEST_FIRST)
                .limit(MAX_ROWS)
                .map(lock -> new Snapshot.Permits(
                        lock.name(), settings.display(lock.key()), lock.permits(), lock.held(), lock.waiting()))
                .toList();
    }

    private static <T> Stream<T> flatten(Collection<Snapshot> allSnapshots, Function<Snapshot, List<T>> part) {
        return allSnapshots.stream().flatMap(snapshot -> part.apply(snapshot).stream());
    }

    private static Instance instance(String node, @Nullable Snapshot snapshot) {
        return snapshot == null
                ? new Instance(node, false, "", 0, 0, List.of(), null)
                : new Instance(
                        node,
                        true,
                        snapshot.version(),
                        snapshot.held(),
                        snapshot.waiting(),
                        snapshot.links(),
                        snapshot.recovered());
    }

    /**
     * Merges the reports of all instances about an unreachable instance. The merged problem replaces their individual
     * findings, which have the same id.
     */
    private static Stream<Problem> unreachableProblem(String node, Map<String, Snapshot> snapshots) {
        String id = Diagnosis.unreachableId(node);
        Map<String, String> reasons = new TreeMap<>();
        snapshots
                .values()
                .forEach(from -> from.links().stream()
                        .filter(link -> link.node().equals(node) && !link.up())
                        .forEach(link ->
                                reasons.put(from.node(), Objects.toString(link.problem(), "It does not respond."))));
        Optional<Problem> finding = flatten(snapshots.values(), Snapshot::problems)
                .filter(problem -> problem.id().equals(id))
                .findFirst();
        if (!reasons.isEmpty()) {
            return Stream.of(Problem.of(
                    id,
                    node + " cannot be reached by "
                            + Phrases.instances(reasons.keySet())
                            + (finding.isPresent() ? ", although it is registered." : "."),
                    finding.map(Problem::remedy)
                            .orElse(
                                    "Check that it is running, and check the network. If it has crashed, its locks become free when their leases expire."),
                    reasons));
        }
        return snapshots.containsKey(node) || finding.isPresent()
                ? Stream.empty()
                : Stream.of(Problem.of(
                        id,
                        node + " is linked, but did not answer within 1 s.",
                        "Check whether it is paused or overloaded. It must also expose this endpoint and permit access to it.",
                        Map.of()));
    }
}
