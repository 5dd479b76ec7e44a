package io.coordination.spring.page;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.DeadLetter;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.channel.Channel;
import io.coordination.channel.Member;
import io.coordination.discovery.Discovery;
import io.coordination.election.GroupStatus;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.Phase;
import io.coordination.job.ScheduledJobs;
import io.coordination.journal.DurableOperations;
import io.coordination.lock.LockStatus;
import io.coordination.lock.PermitStatus;
import io.coordination.lock.Resource;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.RollbackReport;
import io.coordination.spring.page.Snapshot.Action;
import io.coordination.spring.page.Snapshot.Letter;
import io.coordination.spring.page.Snapshot.Link;
import io.coordination.spring.page.Snapshot.Problem;
import io.coordination.spring.permits.PermitLimits;
import io.coordination.state.AtomicStateManager;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/** Takes the {@link Snapshot} of this instance. It reads memory only, so that it also answers while the store is away. */
record SnapshotReader(
        String node,
        String version,
        BeanFactory beans,
        PageSettings settings,
        LockReader locks,
        @Nullable String token) {

    Snapshot read(Question question, int most) {
        List<LockStatus> all = locks.locks().locks();

        List<PermitStatus> permits = locks.locks().permits();
        List<DeadLetter> letters = each(KeptDeadLetters.class)
                .flatMap(kept -> kept.inMemory().stream())
                .toList();
        return new Snapshot(
                node,
                version,
                token,
                (int) all.stream().filter(lock -> lock.held() != null).count(),
                all.stream().mapToInt(LockStatus::waiting).sum(),
                links(),
                locks.read(withoutWaitersForPermits(all, permits), question, most),
                locks.readPermits(permits, question, most),
                leaders(),
                each(AtomicOperationExecutor.class)
                        .flatMap(executor -> executor.operations().stream())
                        .limit(most)
                        .map(it -> new Snapshot.Operation(
                                node,
                                it.name(),
                                settings.shown(it.key()),
                                it.state().name().toLowerCase(Locale.ROOT),
                                it.waited().plus(it.ran()).toMillis(),
                                it.thread()))
                        .toList(),
                each(AtomicStateManager.class)
                        .limit(most)
                        .map(it -> new Snapshot.State(node, it.name(), String.valueOf(it.state()), it.version()))
                        .toList(),
                letters.stream()
                        .skip(Math.max(0, letters.size() - most))
                        .map(it -> new Letter(
                                node, it.subscriber(), it.topic(), it.id().toString(), settings.shown(it.cause())))
                        .toList(),
                locks.timeline().latest(node, most),
                Stream.of(store(), permitLimits(), withoutLeader(), retries(), deadLetters(letters), rollbacks())
                        .flatMap(problems -> problems)
                        .limit(most)
                        .toList(),
                each(DurableOperations.class)
                        .filter(DurableOperations::isInUse)
                        .map(operations -> operations.status().recovered())
                        .findFirst()
                        .orElse(null),
                each(ScheduledJobs.class).findFirst().map(this::jobGroup).orElse(null));
    }

    /** An instance that shares no history is a group of its own. */
    private @Nullable String jobGroup(ScheduledJobs jobs) {
        List<String> names = jobs.names();
        if (names.isEmpty()) {
            return null;
        }
        byte[] all = String.join("\n", names).getBytes(StandardCharsets.UTF_8);
        return UUID.nameUUIDFromBytes(all) + (jobs.warning().isPresent() ? " " + node : "");
    }

    private <T> Stream<T> each(Class<T> type) {
        return beans.getBeanProvider(type).stream();
    }

    /** A new copy is left out until it has linked, or has become unreachable. */
    private List<Link> links() {
        Set<String> unreachable = each(Discovery.class)
                .flatMap(discovery -> discovery.unreachable().stream())
                .map(Member::node)
                .collect(Collectors.toSet());
        return each(Channel.class)
                .flatMap(channel -> channel.members().stream()
                        .filter(member -> !isNewCopy(member, channel) || unreachable.contains(member.node())))
                .filter(member -> member.linked() == null || member.detour() != null)
                .map(member -> new Link(
                        member.node(),
                        member.linked() != null,
                        member.problem(),
                        member.detour(),
                        unreachable.contains(member.node())))
                .toList();
    }

    /** Whether the member is discovered, and has never been linked. */
    static boolean isNewCopy(Member member, Channel channel) {
        return channel.discovers() && member.process() == null;
    }

    private Stream<GroupStatus> groups() {
        return each(InstanceCoordinator.class).flatMap(coordinator -> coordinator.groups().stream());
    }

    private List<Snapshot.Leader> leaders() {
        return groups().filter(group -> group.phase() == Phase.LEADER && group.leader() != null)
                .map(group -> new Snapshot.Leader(
                        node,
                        group.group(),
                        Objects.requireNonNull(group.leader()).term().toString(),
                        group.unchangedFor().toMillis(),
                        Action.of(Action.STEP_DOWN, node, group.group(), token)))
                .toList();
    }

    private Stream<Problem> withoutLeader() {
        return groups().filter(
                        group -> group.leader() == null && group.unchangedFor().compareTo(settings.slow()) >= 0)
                .map(group -> new Problem(
                        "leader " + group.group(),
                        group.group() + " has had no leader for "
                                + Phrases.time(group.unchangedFor().toMillis()) + ".",
                        "Check that an instance may lead, and that it gets locks.",
                        Map.of("Seen by", node),
                        null));
    }

    private Stream<Problem> store() {
        return Stream.concat(
                each(ThreadedLeaseStore.class)
                        .map(ThreadedLeaseStore::problem)
                        .filter(Objects::nonNull)
                        .map(failure -> new Problem(
                                "store " + node,
                                "The store did not answer the last call of " + node + ".",
                                "Check the server and the connection pool. Locks work again when it answers.",
                                Map.of("Failure", settings.shown(failure)),
                                null)),
                each(Discovery.class)
                        .map(Discovery::problem)
                        .filter(Objects::nonNull)
                        .map(problem -> new Problem(
                                "discovery " + node,
                                node + " does not find the other instances.",
                                settings.hideData() ? "The log of " + node + " has the reason." : problem,
                                Map.of(),
                                null)));
    }

    /** They wait for no single holder, so the graph of locks must not show them. */
    private static List<LockStatus> withoutWaitersForPermits(List<LockStatus> all, List<PermitStatus> permits) {
        Set<Resource> shared = permits.stream().map(PermitStatus::lock).collect(Collectors.toSet());
        return all.stream()
                .map(lock ->
                        shared.contains(lock.resource()) ? new LockStatus(lock.resource(), lock.held(), 0, null) : lock)
                .filter(lock -> lock.held() != null || lock.waiting() > 0)
                .toList();
    }

    private Stream<Problem> permitLimits() {
        return each(PermitLimits.class)
                .flatMap(limits -> limits.disagreements().stream())
                .map(it -> new Problem(
                        "permits " + it.name(),
                        it.name() + " has " + it.ours() + " permits on " + node + ", but " + it.theirs() + " on "
                                + it.node() + ".",
                        "The larger number applies. Give all instances the same number, unless an update is under way.",
                        Map.of(),
                        null));
    }

    private Stream<Problem> retries() {
        return each(CrossInstanceSynchronizer.class)
                .flatMap(messages -> messages.status().subscribers().stream())
                .filter(it -> it.attempt() > 1)
                .map(it -> new Problem(
                        "retry " + node + it.name(),
                        it.name() + " on " + node + " is at attempt " + it.attempt() + " with a message of "
                                + it.topic() + "; " + it.waiting() + " more wait.",
                        "The log of " + node + " has the failure. After the last attempt the message appears here.",
                        Map.of(),
                        null));
    }

    private Stream<Problem> deadLetters(List<DeadLetter> all) {
        return all.stream()
                .collect(Collectors.groupingBy(DeadLetter::subscriber, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(letters -> {
                    DeadLetter last = letters.get(letters.size() - 1);
                    Map<String, String> details = new LinkedHashMap<>();
                    details.put("Last message", last.id() + ", after " + last.attempts() + " attempts");
                    details.put(
                            "Payload", settings.shown(new String(last.payload().bytes(), StandardCharsets.UTF_8)));
                    details.put(
                            "Stack",
                            String.join("\n", Phrases.stack(last.cause().getStackTrace())));
                    return new Problem(
                            "letters " + node + last.subscriber(),
                            last.subscriber() + " on " + node + " gave up " + letters.size()
                                    + (letters.size() == 1 ? " message" : " messages") + " of " + last.topic() + ": "
                                    + settings.shown(last.cause()),
                            "Correct the cause, then give the messages again.",
                            details,
                            Action.of(Action.GIVE_AGAIN, node, last.subscriber(), token));
                });
    }

    private Stream<Problem> rollbacks() {
        return locks.timeline().failedRollbacks.descendingMap().entrySet().stream()
                .map(entry -> {
                    String number = entry.getKey().toString();
                    RollbackReport report = entry.getValue();
                    Throwable failure = Objects.requireNonNull(report.failure());
                    return new Problem(
                            "rollback " + node + number,
                            report.name() + " " + settings.shown(report.id()) + " on " + node + " was not undone: "
                                    + settings.shown(failure),
                            "Correct the cause, then repeat the undo, or do it by hand.",
                            Map.of("Stack", String.join("\n", Phrases.stack(failure.getStackTrace()))),
                            report.again() == null ? null : Action.of(Action.UNDO_AGAIN, node, number, token));
                });
    }
}
