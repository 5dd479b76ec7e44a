package io.coordination.spring.page;

import io.coordination.lock.Resource;
import io.coordination.spring.internal.monitoring.Phrases;
import io.coordination.spring.page.Snapshot.Action;
import io.coordination.spring.page.Snapshot.Caller;
import io.coordination.spring.page.Snapshot.Lock;
import io.coordination.spring.page.Snapshot.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Merges the locks of all instances and detects deadlocks, slow holders and long waits. It has no side effects. */
final class WaitGraph {
    private static final int MAX_WAITERS = 8;
    private static final int MAX_PROBLEMS = 16;

    /** Identifies Spring Integration's leader threads, which hold their lock for as long as they are the leader. */
    private static final String LEADER_THREAD_PREFIX = "lock-leadership-";

    /** One lock, with its holder and its waiters on all instances. */
    record Row(
            String id,
            String lock,
            @Nullable String heldBy,
            long millis,
            int waiting,
            List<String> waiters,
            Map<String, String> details,
            @Nullable Action action) {}

    private final Map<String, Snapshot> instances;
    private final PageSettings settings;
    private final List<Lock> locks;

    /** The lock that each thread is waiting for. */
    private final Map<String, Lock> awaitedByThread = new HashMap<>();

    WaitGraph(Map<String, Snapshot> instances, PageSettings settings) {
        this.instances = instances;
        this.settings = settings;
        locks = instances.values().stream()
                .flatMap(snapshot -> snapshot.locks().stream())
                .collect(Collectors.toMap(Lock::id, lock -> lock, WaitGraph::merge))
                .values()
                .stream()
                .sorted(Comparator.comparingInt(Lock::waiting)
                        .thenComparingLong(WaitGraph::heldOrWaitedMillis)
                        .reversed())
                .toList();
        locks.forEach(lock -> lock.waiters().stream()
                .filter(waiter -> waiter.threadId() != 0)
                .forEach(waiter -> awaitedByThread.put(waiter.id(), lock)));
    }

    private static Lock merge(Lock first, Lock second) {
        Lock held = second.token() != null || first.heldBy() == null ? second : first;
        return new Lock(
                first.name(),
                first.key(),
                held.holder(),
                held.token(),
                held.heldBy(),
                first.waiting() + second.waiting(),
                Stream.concat(first.waiters().stream(), second.waiters().stream())
                        .toList(),
                Stream.concat(first.history().stream(), second.history().stream())
                        .sorted(Comparator.reverseOrder())
                        .toList());
    }

    /** Returns how long the lock has been held or, if the holder is unknown, the longest wait. */
    private static long heldOrWaitedMillis(Lock lock) {
        return lock.holder() != null ? lock.holder().millis() : longestWaitMillis(lock);
    }

    private static long longestWaitMillis(Lock lock) {
        return lock.waiters().stream().mapToLong(Caller::millis).max().orElse(0);
    }

    /**
     * Returns the ids of contended locks that lack the holder's stack trace, because the holder's instance was unaware
     * of the waiters.
     */
    Set<String> lockIdsWithoutHolderDetails(int limit) {
        return locks.stream()
                .filter(lock -> lock.waiting() > 0
                        && (lock.holder() == null || lock.holder().stack().isEmpty()))
                .limit(limit)
                .map(Lock::id)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the instances that may hold the given locks. A store identifies a holder by its node id, a slash and a
     * suffix.
     */
    Set<String> likelyHolders(Set<String> ids) {
        return locks.stream()
                .filter(lock -> ids.contains(lock.id()))
                .flatMap(lock -> instances.keySet().stream()
                        .filter(node -> lock.heldBy() == null || (lock.heldBy() + "/").startsWith(node + "/")))
                .collect(Collectors.toSet());
    }

    List<Row> rows(int limit) {
        return locks.stream()
                .limit(limit)
                .map(lock -> new Row(
                        id(lock),
                        label(lock),
                        lock.holder() == null ? lock.heldBy() : label(lock.holder()),
                        heldOrWaitedMillis(lock),
                        lock.waiting(),
                        lock.waiters().stream()
                                .sorted(Comparator.comparingLong(Caller::millis).reversed())
                                .limit(MAX_WAITERS)
                                .map(WaitGraph::label)
                                .toList(),
                        details(lock),
                        releaseAction(lock)))
                .toList();
    }

    /** Returns the deadlocks, then the slow holders, then the locks with long waits. */
    List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        Set<String> reported = new HashSet<>();
        for (Lock lock : locks) {
            Caller holder = lock.holder();
            if (lock.waiting() == 0 || holder == null || !isSlow(holder.millis()) || !reported.add(lock.id())) {
                continue;
            }
            List<Lock> cycle = findCycle(lock);
            cycle.forEach(member -> reported.add(member.id()));
            if (!cycle.isEmpty()) {
                problems.add(0, deadlockProblem(cycle));
            } else if (!holder.thread().startsWith(LEADER_THREAD_PREFIX)) {
                problems.add(slowHolderProblem(lock, holder));
            }
        }
        Stream<Problem> longWaits = locks.stream()
                .filter(lock -> lock.waiting() > 0 && isSlow(longestWaitMillis(lock)) && !reported.contains(lock.id()))
                .map(this::longWaitProblem);
        return Stream.concat(problems.stream(), longWaits).limit(MAX_PROBLEMS).toList();
    }

    private boolean isSlow(long millis) {
        return millis >= settings.slow().toMillis();
    }

    private List<Lock> findCycle(Lock first) {
        List<Lock> path = new ArrayList<>();
        Lock next = first;
        while (next != null && !path.contains(next)) {
            path.add(next);
            next = next.holder() == null
                    ? null
                    : awaitedByThread.get(next.holder().id());
        }
        return first.equals(next) ? path : List.of();
    }

    private Problem deadlockProblem(List<Lock> cycle) {
        List<String> steps = new ArrayList<>();
        Map<String, String> details = new LinkedHashMap<>();
        for (int i = 0; i < cycle.size(); i++) {
            Lock lock = cycle.get(i);
            int number = i + 1;
            steps.add(lock.heldBy() + " holds " + label(lock) + " and waits for "
                    + label(cycle.get(number % cycle.size())));
            details(lock).forEach((name, value) -> details.put(name + " " + number, value));
        }
        return new Problem(
                id(cycle.get(0)),
                "Deadlock: " + String.join("; ", steps) + ".",
                "It ends when a wait times out, or when " + label(cycle.get(0))
                        + " is released. To prevent it, acquire these locks in the same order everywhere.",
                details,
                releaseAction(cycle.get(0)),
                releaseHint(Objects.requireNonNull(cycle.get(0).holder())));
    }

    private Problem slowHolderProblem(Lock lock, Caller holder) {
        return new Problem(
                id(lock),
                label(lock) + " has been held by " + holder.node() + " for " + Phrases.duration(holder.millis())
                        + (holder.method() == null ? "" : ", in " + holder.method()) + ". " + describeWaiting(lock),
                (holder.stack().isEmpty()
                                ? "Check in the log of " + holder.node() + " what the holder is doing."
                                : "The stack under Details shows what the holder is doing.")
                        + " If it hangs, the lock has to be released.",
                details(lock),
                releaseAction(lock),
                releaseHint(holder));
    }

    /**
     * A busy lock has no holder during a handover, so an unknown holder does not mean that the lock is stuck. The id
     * omits the token, which changes with each holder.
     */
    private Problem longWaitProblem(Lock lock) {
        String queueAdvice = "Hold the lock for a shorter time, or spread the work over more keys.";
        return Problem.of(
                "waits " + label(lock),
                "The longest wait for " + label(lock) + " has lasted " + Phrases.duration(longestWaitMillis(lock))
                        + (lock.heldBy() == null ? "" : ", and its last known holder is " + lock.heldBy()) + ". "
                        + describeWaiting(lock),
                lock.holder() != null
                        ? "The lock changes hands, but its queue is long. " + queueAdvice
                        : "If its holder has stopped, the lock becomes free when its lease or minimum hold expires and"
                                + " the store is available. Otherwise its queue is long. " + queueAdvice,
                details(lock));
    }

    private static String describeWaiting(Lock lock) {
        return lock.waiting() + (lock.waiting() == 1 ? " caller is waiting." : " callers are waiting.");
    }

    private static String releaseHint(Caller holder) {
        return "To release it, restart " + holder.node() + ", or "
                + PageText.endpointHint("lockrelease", holder.node());
    }

    private Map<String, String> details(Lock lock) {
        Map<String, String> details = new LinkedHashMap<>();
        Caller holder = lock.holder();
        details.put("Key", settings.display(lock.key()));
        details.put("Fencing token", Objects.toString(lock.token(), ""));
        if (holder != null) {
            details.put("Thread", label(holder));
            details.put("Transaction", Objects.toString(holder.transaction(), "none"));
            details.put("Stack", String.join("\n", holder.stack()));
        }
        details.put("Former holders", String.join("\n", lock.history()));
        details.values().removeIf(String::isEmpty);
        return details;
    }

    private @Nullable Action releaseAction(Lock lock) {
        Snapshot holderSnapshot =
                lock.holder() == null ? null : instances.get(lock.holder().node());
        return holderSnapshot == null
                ? null
                : Action.of(Action.RELEASE, holderSnapshot.node(), id(lock), holderSnapshot.actionToken());
    }

    /** Returns an id for the lock, which does not contain the key if data is hidden. */
    private String id(Lock lock) {
        return lock.token() == null ? label(lock) : lock.name() + " " + lock.token();
    }

    private String label(Lock lock) {
        return settings.display(Resource.of(lock.name(), lock.key()));
    }

    private static String label(Caller caller) {
        return caller.node() + " (" + caller.thread() + ")";
    }
}
