package io.coordination.spring.page;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.discovery.Discovery;
import io.coordination.spring.page.Snapshot.Event;
import io.coordination.spring.page.Snapshot.Letter;
import io.coordination.spring.page.Snapshot.Link;
import io.coordination.spring.page.Snapshot.Problem;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The JSON of the page: all instances together.
 *
 * @param durableOperations absent if the instance that shows the page has none
 * @param scheduledJobs absent if no instance has one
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
        List<Letter> deadLetters,
        List<Event> timeline,
        List<DurableSection.Listener> durableListeners,
        List<DurableSection.StoredLetter> storedDeadLetters,
        @JsonInclude(JsonInclude.Include.NON_NULL) JournalSection.@Nullable Rows durableOperations,
        @JsonInclude(JsonInclude.Include.NON_NULL) JobSection.@Nullable Rows scheduledJobs)
        implements OperationResponseBody {
    private static final int MOST = 50;

    /**
     * @param links only those that are down, or go through the store
     * @param recovered absent if it has no durable operation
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
            Map<String, Snapshot> answers,
            WaitGraph graph,
            DurableSection durable,
            @Nullable JournalSection journal,
            JobSection jobs,
            PageSettings settings) {
        Collection<Snapshot> all = answers.values();
        Set<String> known = new TreeSet<>(nodes);
        all(all, Snapshot::links).forEach(link -> known.add(link.node()));
        Set<String> told = new HashSet<>();
        return new Overview(
                self,
                Stream.of(
                                known.stream().flatMap(node -> unreachable(node, answers)),
                                graph.problems().stream(),
                                Stream.ofNullable(journal).flatMap(JournalSection::problems),
                                durable.problems(),
                                all(all, Snapshot::problems).filter(problem -> told.add(problem.id())),
                                jobs.problems())
                        .flatMap(problems -> problems)
                        .limit(MOST)
                        .toList(),
                known.stream().map(node -> instance(node, answers.get(node))).toList(),
                graph.rows(MOST),
                permits(all, settings),
                all(all, Snapshot::leaders).toList(),
                all(all, Snapshot::operations)
                        .sorted(Comparator.comparingLong(Snapshot.Operation::millis)
                                .reversed())
                        .limit(MOST)
                        .toList(),
                all(all, Snapshot::states).limit(MOST).toList(),
                all(all, Snapshot::deadLetters).limit(MOST).toList(),
                all(all, Snapshot::timeline)
                        .sorted(Comparator.comparingLong(Event::millis))
                        .limit(MOST)
                        .toList(),
                durable.listeners().limit(MOST).toList(),
                durable.letters().limit(MOST).toList(),
                journal == null ? null : journal.rows(),
                jobs.rows());
    }

    private static List<Snapshot.Permits> permits(Collection<Snapshot> all, PageSettings settings) {
        return all(all, each -> Objects.requireNonNullElse(each.permits(), List.<Snapshot.Permits>of()))
                .collect(Collectors.toMap(
                        each -> List.of(each.name(), each.key()), each -> each, Snapshot.Permits::plus))
                .values()
                .stream()
                .sorted(Snapshot.Permits.BUSIEST_FIRST)
                .limit(MOST)
                .map(each -> new Snapshot.Permits(
                        each.name(), settings.shown(each.key()), each.permits(), each.held(), each.waiting()))
                .toList();
    }

    private static <T> Stream<T> all(Collection<Snapshot> all, Function<Snapshot, List<T>> part) {
        return all.stream().flatMap(each -> part.apply(each).stream());
    }

    private static Instance instance(String node, @Nullable Snapshot its) {
        return its == null
                ? new Instance(node, false, "", 0, 0, List.of(), null)
                : new Instance(node, true, its.version(), its.held(), its.waiting(), its.links(), its.recovered());
    }

    private static Stream<Problem> unreachable(String node, Map<String, Snapshot> answers) {
        Map<String, String> reasons = new TreeMap<>();
        answers.values()
                .forEach(from -> from.links().stream()
                        .filter(link -> link.node().equals(node) && !link.up())
                        .forEach(link -> reasons.put(from.node(), Objects.toString(link.problem(), "it is silent."))));
        if (!reasons.isEmpty()) {
            boolean staysRegistered = all(answers.values(), Snapshot::links)
                    .anyMatch(link -> link.node().equals(node) && Boolean.TRUE.equals(link.unreachable()));
            return Stream.of(new Problem(
                    "instance " + node,
                    node + " cannot be reached by "
                            + Phrases.instances(reasons.keySet())
                            + (staysRegistered ? ", although it is registered." : "."),
                    staysRegistered
                            ? Discovery.UNREACHABLE_ADVICE
                            : "Check that it runs, and the network to it. If it has died, its locks are free when their leases run out.",
                    reasons,
                    null));
        }
        return answers.containsKey(node)
                ? Stream.empty()
                : Stream.of(new Problem(
                        "instance " + node,
                        node + " is linked, but did not answer within 1 s.",
                        "Check whether it is paused or overloaded, and whether it exposes this endpoint too and permits access to it.",
                        Map.of(),
                        null));
    }
}
