package io.coordination.spring.page;

import io.coordination.lock.Resource;
import io.coordination.spring.page.Snapshot.Action;
import io.coordination.spring.page.Snapshot.Lock;
import io.coordination.spring.page.Snapshot.Party;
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

/** Joins the locks of all instances, and finds slow holders and threads that wait for each other. Pure. */
final class WaitGraph {
    private static final int MOST_WAITERS = 8;

    /** The threads of Spring Integration's leaders hold their lock for good. */
    private static final String LEADER_THREAD = "lock-leadership-";

    /** A lock of all instances. */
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

    /** The lock for which each thread waits. */
    private final Map<String, Lock> awaited = new HashMap<>();

    WaitGraph(Map<String, Snapshot> instances, PageSettings settings) {
        this.instances = instances;
        this.settings = settings;
        locks = instances.values().stream()
                .flatMap(each -> each.locks().stream())
                .collect(Collectors.toMap(Lock::id, lock -> lock, WaitGraph::joined))
                .values()
                .stream()
                .sorted(Comparator.comparingInt(Lock::waiting)
                        .thenComparingLong(WaitGraph::millis)
                        .reversed())
                .toList();
        locks.forEach(lock -> lock.waiters().stream()
                .filter(waiter -> waiter.threadId() != 0)
                .forEach(waiter -> awaited.put(waiter.id(), lock)));
    }

    private static Lock joined(Lock one, Lock other) {
        Lock held = other.token() != null || one.heldBy() == null ? other : one;
        return new Lock(
                one.name(),
                one.key(),
                held.holder(),
                held.token(),
                held.heldBy(),
                one.waiting() + other.waiting(),
                Stream.concat(one.waiters().stream(), other.waiters().stream()).toList(),
                Stream.concat(one.history().stream(), other.history().stream())
                        .sorted(Comparator.reverseOrder())
                        .toList());
    }

    /** How long the holder has held it, or else how long the first waiter has waited. */
    private static long millis(Lock lock) {
        return lock.holder() != null
                ? lock.holder().millis()
                : lock.waiters().stream().mapToLong(Party::millis).max().orElse(0);
    }

    /** Ids of locks whose holder did not know that others wait, and has said too little. */
    Set<String> unexplained(int most) {
        return locks.stream()
                .filter(lock -> lock.waiting() > 0
                        && (lock.holder() == null || lock.holder().stack().isEmpty()))
                .limit(most)
                .map(Lock::id)
                .collect(Collectors.toSet());
    }

    /** The instances that may hold these locks. A store names a holder by its node, a slash, and more. */
    Set<String> likelyHolders(Set<String> ids) {
        return locks.stream()
                .filter(lock -> ids.contains(lock.id()))
                .flatMap(lock -> instances.keySet().stream()
                        .filter(node -> lock.heldBy() == null || (lock.heldBy() + "/").startsWith(node + "/")))
                .collect(Collectors.toSet());
    }

    List<Row> rows(int most) {
        return locks.stream()
                .limit(most)
                .map(lock -> new Row(
                        id(lock),
                        label(lock),
                        lock.holder() == null ? lock.heldBy() : label(lock.holder()),
                        millis(lock),
                        lock.waiting(),
                        lock.waiters().stream()
                                .sorted(Comparator.comparingLong(Party::millis).reversed())
                                .limit(MOST_WAITERS)
                                .map(WaitGraph::label)
                                .toList(),
                        details(lock),
                        release(lock)))
                .toList();
    }

    List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        Set<String> told = new HashSet<>();
        for (Lock lock : locks) {
            if (lock.waiting() == 0 || millis(lock) < settings.slow().toMillis() || told.contains(lock.id())) {
                continue;
            }
            List<Lock> circle = circle(lock);
            circle.forEach(each -> told.add(each.id()));
            if (!circle.isEmpty()) {
                problems.add(0, deadlock(circle));
            } else if (lock.holder() == null || !lock.holder().thread().startsWith(LEADER_THREAD)) {
                problems.add(slow(lock));
            }
        }
        return problems;
    }

    private List<Lock> circle(Lock first) {
        List<Lock> path = new ArrayList<>();
        Lock next = first;
        while (next != null && !path.contains(next)) {
            path.add(next);
            next = next.holder() == null ? null : awaited.get(next.holder().id());
        }
        return first.equals(next) ? path : List.of();
    }

    private Problem deadlock(List<Lock> circle) {
        List<String> steps = new ArrayList<>();
        Map<String, String> details = new LinkedHashMap<>();
        for (int i = 0; i < circle.size(); i++) {
            Lock lock = circle.get(i);
            int number = i + 1;
            steps.add(lock.heldBy() + " holds " + label(lock) + " and waits for "
                    + label(circle.get(number % circle.size())));
            details(lock).forEach((name, value) -> details.put(name + " " + number, value));
        }
        return new Problem(
                id(circle.get(0)),
                "Threads wait for each other: " + String.join("; ", steps) + ".",
                "Release " + label(circle.get(0))
                        + " by force, or let a wait run out. Then take these locks in one order everywhere.",
                details,
                release(circle.get(0)));
    }

    private Problem slow(Lock lock) {
        Party holder = lock.holder();
        String waiting = "; " + lock.waiting() + (lock.waiting() == 1 ? " waits." : " wait.");
        if (holder == null) {
            return new Problem(
                    id(lock),
                    label(lock) + " has not been granted for " + Phrases.time(millis(lock))
                            + (lock.heldBy() == null ? "" : ", last held by " + lock.heldBy()) + waiting,
                    "No instance that answers works under it. It is free when its lease or minimum hold has run out, if the store answers.",
                    details(lock),
                    null);
        }
        return new Problem(
                id(lock),
                label(lock) + " is held by " + holder.node() + " for " + Phrases.time(holder.millis())
                        + (holder.standsIn() == null ? "" : ", its thread stands in " + holder.standsIn()) + waiting,
                "See in the stack what the thread waits for. If it will not end, release the lock by force.",
                details(lock),
                release(lock));
    }

    private Map<String, String> details(Lock lock) {
        Map<String, String> details = new LinkedHashMap<>();
        Party holder = lock.holder();
        details.put("Key", settings.shown(lock.key()));
        details.put("Token", Objects.toString(lock.token(), ""));
        if (holder != null) {
            details.put("Thread", label(holder));
            details.put("Transaction", Objects.toString(holder.transaction(), "none"));
            details.put("Stack", String.join("\n", holder.stack()));
        }
        details.put("History", String.join("\n", lock.history()));
        details.values().removeIf(String::isEmpty);
        return details;
    }

    private @Nullable Action release(Lock lock) {
        Snapshot at = lock.holder() == null ? null : instances.get(lock.holder().node());
        return at == null ? null : Action.of(Action.RELEASE, at.node(), id(lock), at.actionToken());
    }

    /** Without a hidden key. */
    private String id(Lock lock) {
        return lock.token() == null ? label(lock) : lock.name() + " " + lock.token();
    }

    private String label(Lock lock) {
        return settings.shown(Resource.of(lock.name(), lock.key()));
    }

    private static String label(Party party) {
        return party.node() + " (" + party.thread() + ")";
    }
}
