package io.coordination.spring.job;

import io.coordination.job.internal.JobIdentity;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Knows which methods of an instance share a lock, and gives each of them a name of its own. Thread-safe. */
final class JobNames {

    /** For each lock, its methods with the descriptions of the schedules that were known at startup. */
    private final Map<String, Map<ScheduledMethod, Set<String>>> methodsByLock = new HashMap<>();

    private final Map<ScheduledMethod, JobIdentity> identities = new HashMap<>();
    private final Map<ScheduledMethod, Integer> scheduleCounts = new HashMap<>();

    /** Registers a schedule that is known at startup, so that even the first method of a lock knows of the others. */
    synchronized void register(String lock, ScheduledMethod method, String schedule) {
        schedulesOf(lock, method).add(schedule);
    }

    private Set<String> schedulesOf(String lock, ScheduledMethod method) {
        return methodsByLock
                .computeIfAbsent(lock, key -> new HashMap<>())
                .computeIfAbsent(method, key -> new HashSet<>());
    }

    /** Returns the identity of the job of one schedule. Each call must be paired with {@link #release}. */
    synchronized JobIdentity acquire(String lock, ScheduledMethod method) {
        scheduleCounts.merge(method, 1, Integer::sum);
        return identities.computeIfAbsent(method, key -> identify(lock, method));
    }

    private JobIdentity identify(String lock, ScheduledMethod method) {
        Set<String> schedules = schedulesOf(lock, method);
        Map<ScheduledMethod, Set<String>> others = new HashMap<>(methodsByLock.getOrDefault(lock, Map.of()));
        others.remove(method);
        Set<String> takenNames =
                identities.values().stream().map(JobIdentity::methodName).collect(Collectors.toSet());
        String name = nameOf(lock, method);
        for (int number = 2; takenNames.contains(name); number++) {
            name = nameOf(lock, method) + " #" + number;
        }
        return new JobIdentity(
                lock,
                name,
                others.keySet().stream().map(other -> nameOf(lock, other)).collect(Collectors.toSet()),
                !schedules.isEmpty()
                        && others.values().stream().allMatch(other -> Collections.disjoint(other, schedules)));
    }

    private static String nameOf(String lock, ScheduledMethod method) {
        return lock + " (" + method + ")";
    }

    /**
     * Frees the name once its last schedule is released, for example so that a replacement bean can reuse it after a
     * refresh.
     */
    synchronized void release(String lock, ScheduledMethod method) {
        if (scheduleCounts.merge(method, -1, Integer::sum) == 0) {
            scheduleCounts.remove(method);
            identities.remove(method);
            methodsByLock.computeIfPresent(
                    lock, (key, methods) -> methods.remove(method) != null && methods.isEmpty() ? null : methods);
        }
    }
}
