package io.coordination.spring.job;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Names the jobs of an instance. A job has the name of its lock. If several methods share a lock, each is a job of its own. Safe for any thread. */
final class JobNames {

    private final Map<String, Set<ScheduledMethod>> byLock = new HashMap<>();
    private final Map<ScheduledMethod, String> names = new HashMap<>();
    private final Map<ScheduledMethod, Integer> schedules = new HashMap<>();

    /** Announces the methods that are known at the start, so that the first one of a shared lock is named as the others are. */
    void announce(String lock, ScheduledMethod method) {
        synchronized (this) {
            byLock.computeIfAbsent(lock, key -> new HashSet<>()).add(method);
        }
    }

    /** Returns the name of the job for one schedule, which needs a {@link #release}. */
    String take(String lock, ScheduledMethod method) {
        synchronized (this) {
            announce(lock, method);
            schedules.merge(method, 1, Integer::sum);
            String plain = byLock.getOrDefault(lock, Set.of()).size() == 1 ? lock : lock + " (" + method + ")";
            String name = names.getOrDefault(method, plain);
            for (int number = 2; !names.containsKey(method) && names.containsValue(name); number++) {
                name = plain + " #" + number;
            }
            names.put(method, name);
            return name;
        }
    }

    /** The name is free after the last schedule, for example for the bean that replaces one in a refresh. */
    void release(String lock, ScheduledMethod method) {
        synchronized (this) {
            if (schedules.merge(method, -1, Integer::sum) == 0) {
                schedules.remove(method);
                names.remove(method);
                byLock.computeIfPresent(
                        lock, (key, methods) -> methods.remove(method) && methods.isEmpty() ? null : methods);
            }
        }
    }
}
