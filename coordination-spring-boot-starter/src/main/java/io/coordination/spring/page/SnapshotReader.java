package io.coordination.spring.page;

import io.coordination.causal.DeadLetter;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.channel.Channel;
import io.coordination.channel.Member;
import io.coordination.discovery.Discovery;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.Phase;
import io.coordination.job.ScheduledJobs;
import io.coordination.journal.DurableOperations;
import io.coordination.lock.LockStatus;
import io.coordination.lock.PermitStatus;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.RollbackReport;
import io.coordination.spring.actuate.Diagnosis;
import io.coordination.spring.actuate.LockTotals;
import io.coordination.spring.actuate.OperationHistory;
import io.coordination.spring.internal.cache.CoordinatedCaches;
import io.coordination.spring.internal.monitoring.MessageContent;
import io.coordination.spring.internal.monitoring.Phrases;
import io.coordination.spring.internal.monitoring.ReportText;
import io.coordination.spring.internal.monitoring.WorkProblems;
import io.coordination.spring.page.Snapshot.Action;
import io.coordination.spring.page.Snapshot.DeadLetterRow;
import io.coordination.spring.page.Snapshot.Link;
import io.coordination.spring.page.Snapshot.Problem;
import io.coordination.state.AtomicStateManager;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/**
 * Takes the {@link Snapshot} of this instance. It reads only in-memory state, so it also works while the store is
 * unavailable.
 */
record SnapshotReader(
        String node,
        String version,
        BeanFactory beans,
        PageSettings settings,
        LockReader locks,
        Timeline timeline,
        Diagnosis diagnosis,
        ActivitySampler sampler,
        @Nullable String token) {

    Snapshot read(Request request, int maxRows) {
        List<LockStatus> statuses = locks.locks().locks();
        LockTotals totals = LockTotals.of(statuses);
        LockTotals ofApplication = LockTotals.of(statuses.stream()
                .filter(lock -> !LockReader.isInternal(lock.resource().name()))
                .toList());
        List<PermitStatus> permits = locks.locks().permits();
        diagnosis.probeUnavailableStore();
        List<DeadLetter> deadLetters = beansOfType(KeptDeadLetters.class)
                .flatMap(deadLetterStore -> deadLetterStore.inMemory().stream())
                .toList();
        return new Snapshot(
                node,
                version,
                token,
                ofApplication.held(),
                ofApplication.waiting(),
                links(),
                locks.read(withoutPermitWaiters(statuses, permits), request, maxRows),
                locks.readPermits(permits, request, maxRows),
                leaders(),
                currentOperations().limit(maxRows).toList(),
                beansOfType(AtomicStateManager.class)
                        .limit(maxRows)
                        .map(manager -> new Snapshot.State(
                                node, manager.name(), String.valueOf(manager.state()), manager.version()))
                        .toList(),
                deadLetters.stream()
                        .skip(Math.max(0, deadLetters.size() - maxRows))
                        .map(deadLetter -> toRow(deadLetter, Search.ALL))
                        .toList(),
                timeline.latest(node, Search.ALL, maxRows),
                Stream.of(
                                diagnosis.findings(totals).stream().map(this::problem),
                                deadLetterProblems(deadLetters),
                                cacheProblems(),
                                rollbackProblems())
                        .flatMap(problems -> problems)
                        .limit(maxRows)
                        .toList(),
                beansOfType(DurableOperations.class)
                        .filter(DurableOperations::isInUse)
                        .map(operations -> operations.status().recovered())
                        .findFirst()
                        .orElse(null),
                beansOfType(ScheduledJobs.class).findFirst().map(this::jobGroup).orElse(null),
                sampler.read(maxRows),
                beansOfType(CoordinatedCaches.class)
                        .flatMap(caches -> caches.counts().entrySet().stream())
                        .limit(maxRows)
                        .map(cache -> Snapshot.CacheRow.of(node, cache.getKey(), cache.getValue()))
                        .toList(),
                request.search().isEmpty() ? null : find(new Search(request.search()), deadLetters, maxRows));
    }

    private Snapshot.Matches find(Search search, List<DeadLetter> deadLetters, int maxRows) {
        return new Snapshot.Matches(
                locks.endedLocks()
                        .filter(row -> row.matches(search))
                        .limit(maxRows)
                        .toList(),
                Stream.concat(currentOperations(), endedOperations())
                        .filter(row -> row.matches(search))
                        .limit(maxRows)
                        .toList(),
                deadLetters.stream()
                        .map(letter -> toRow(letter, search))
                        .filter(row -> row.matches(search))
                        .limit(maxRows)
                        .toList(),
                timeline.latest(node, search, maxRows));
    }

    private Stream<Snapshot.Operation> currentOperations() {
        return beansOfType(AtomicOperationExecutor.class)
                .flatMap(executor -> executor.operations().stream())
                .map(operation -> new Snapshot.Operation(
                        node,
                        operation.name(),
                        settings.display(operation.key()),
                        operation.state().name().toLowerCase(Locale.ROOT),
                        ReportText.of(operation.priority()),
                        operation.waited().plus(operation.ran()).toMillis(),
                        operation.thread(),
                        settings.display(operation.id()),
                        null));
    }

    private Stream<Snapshot.Operation> endedOperations() {
        return beansOfType(OperationHistory.class)
                .flatMap(history -> history.newestFirst().stream())
                .map(settings.filter()::apply)
                .map(operation -> new Snapshot.Operation(
                        node,
                        operation.name(),
                        "",
                        // Only a repeated call succeeds without running its body
                        operation.outcome().equals("succeeded") && operation.attempts() == 0
                                ? "repeated"
                                : operation.outcome(),
                        null,
                        operation.waited().plus(operation.ran()).toMillis(),
                        null,
                        settings.display(operation.id()),
                        operation.failure()));
    }

    private DeadLetterRow toRow(DeadLetter letter, Search search) {
        return new DeadLetterRow(
                node,
                letter.subscriber(),
                letter.topic(),
                letter.id().toString(),
                settings.display(letter.cause()),
                contentOf(letter, search));
    }

    private MessageContent contentOf(DeadLetter letter, Search search) {
        return settings.filter()
                .apply(MessageContent.of(letter.payload(), letter.headers()))
                .excerpt(search.text());
    }

    /**
     * Returns the id of this instance's job group. An instance that does not share job histories forms its own group.
     */
    private @Nullable String jobGroup(ScheduledJobs jobs) {
        List<String> names = jobs.names();
        if (names.isEmpty()) {
            return null;
        }
        byte[] joinedNames = String.join("\n", names).getBytes(StandardCharsets.UTF_8);
        return UUID.nameUUIDFromBytes(joinedNames) + (jobs.warning().isPresent() ? " " + node : "");
    }

    private <T> Stream<T> beansOfType(Class<T> type) {
        return beans.getBeanProvider(type).stream();
    }

    /** Returns the links to show. A new instance is omitted until it has been linked or has become unreachable. */
    private List<Link> links() {
        Set<String> unreachable = beansOfType(Discovery.class)
                .flatMap(discovery -> discovery.unreachable().stream())
                .map(Member::node)
                .collect(Collectors.toSet());
        return beansOfType(Channel.class)
                .flatMap(channel -> channel.members().stream()
                        .filter(member -> !isNewInstance(member, channel) || unreachable.contains(member.node())))
                .filter(member -> member.linked() == null || member.detour() != null)
                .map(member -> new Link(member.node(), member.linked() != null, member.problem(), member.detour()))
                .toList();
    }

    /** Returns whether the instance has been discovered but never linked. */
    static boolean isNewInstance(Member member, Channel channel) {
        return channel.discovers() && member.process() == null;
    }

    private List<Snapshot.Leader> leaders() {
        return beansOfType(InstanceCoordinator.class)
                .flatMap(coordinator -> coordinator.groups().stream())
                .filter(group -> group.phase() == Phase.LEADER && group.leader() != null)
                .map(group -> new Snapshot.Leader(
                        node,
                        group.group(),
                        Objects.requireNonNull(group.leader()).term().toString(),
                        group.unchangedFor().toMillis(),
                        Action.of(Action.STEP_DOWN, node, group.group(), token)))
                .toList();
    }

    private Problem problem(Diagnosis.Finding finding) {
        Map<String, String> details =
                finding.cause() == null ? Map.of() : Map.of(Problem.CAUSE, settings.display(finding.cause()));
        return Problem.of(finding.id(), finding.sentence(), finding.remedy(), details);
    }

    /**
     * Removes the waiters for permits. They do not wait for a specific holder, so the wait graph must not show them.
     */
    private static List<LockStatus> withoutPermitWaiters(List<LockStatus> statuses, List<PermitStatus> permits) {
        Set<Resource> permitLocks = permits.stream().map(PermitStatus::lock).collect(Collectors.toSet());
        return statuses.stream()
                .map(lock -> permitLocks.contains(lock.resource())
                        ? new LockStatus(lock.resource(), lock.held(), 0, null, null)
                        : lock)
                .filter(lock -> lock.held() != null || lock.waiting() > 0)
                .toList();
    }

    private Stream<Problem> deadLetterProblems(List<DeadLetter> allDeadLetters) {
        return WorkProblems.deadLettersInMemory(node, allDeadLetters, settings::display)
                .map(found -> {
                    DeadLetter last = found.row();

                    Map<String, String> details = new LinkedHashMap<>();
                    details.put("Last message", last.id() + ", after " + last.attempts() + " attempts");
                    details.putAll(PageText.details(contentOf(last, Search.ALL)));
                    details.put(
                            "Stack",
                            String.join("\n", PageText.stack(last.cause().getStackTrace())));
                    return Problem.of(
                            found.finding(),
                            details,
                            Action.of(Action.REDELIVER_IN_MEMORY, node, last.subscriber(), token),
                            "For that, " + PageText.endpointHint("deadletters", node));
                });
    }

    private Stream<Problem> cacheProblems() {
        return beansOfType(CoordinatedCaches.class)
                .flatMap(caches -> Stream.ofNullable(caches.coordinator().problem()))
                .map(problem -> Problem.of(
                        "caches " + problem,
                        "Caches are cleared every 5 s, because evictions may be missed.",
                        problem,
                        Map.of("Reported by", node)));
    }

    private Stream<Problem> rollbackProblems() {
        return timeline.failedRollbacks.descendingMap().entrySet().stream().map(entry -> {
            String number = entry.getKey().toString();
            RollbackReport report = entry.getValue();
            Throwable failure = Objects.requireNonNull(report.failure());
            return new Problem(
                    "rollback " + node + number,
                    "The rollback of " + Phrases.operation(report.name(), settings.display(report.id())) + " failed on "
                            + node + ".",
                    "Fix the cause. The work of the operation still has to be undone.",
                    Map.of(
                            Problem.CAUSE,
                            settings.display(failure),
                            "Stack",
                            String.join("\n", PageText.stack(failure.getStackTrace()))),
                    report.again() == null ? null : Action.of(Action.RETRY_IN_MEMORY_ROLLBACK, node, number, token),
                    "Undo it by hand." + (report.again() == null ? "" : " " + PageText.BUTTON_HINT));
        });
    }
}
