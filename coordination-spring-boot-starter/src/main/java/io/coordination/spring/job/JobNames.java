package io.coordination.spring.job;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Assigns names to the jobs of an instance. A job is named after its lock. If several methods share a lock, each is a
 * separate job. Thread-safe.
 */
final class JobNames {

    private final Map<String, Set<ScheduledMethod>> methodsByLock = new HashMap<>();
    private final Map<ScheduledMethod, String> names = new HashMap<>();
    private final Map<ScheduledMethod, Integer> scheduleCounts = new HashMap<>();

    /**
     * Registers a method that is known at startup, so that all methods sharing a lock, including the first, are named
     * consistently.
     */
    void register(String lock, ScheduledMethod method) {
        synchronized (this) {
            methodsByLock.computeIfAbsent(lock, key -> new HashSet<>()).add(method);
        }
    }

    /** Returns the job name for one schedule. Each call must be paired with {@link #release}. */
    String acquire(String lock, ScheduledMethod method) {
        synchronized (this) {
            register(lock, method);
            scheduleCounts.merge(method, 1, Integer::sum);
            String baseName =
                    methodsByLock.getOrDefault(lock, Set.of()).size() == 1 ? lock : lock + " (" + method + ")";
            String name = names.getOrDefault(method, baseName);
            for (int number = 2; !names.containsKey(method) && names.containsValue(name); number++) {
                name = baseName + " #" + number;
            }
            names.put(method, name);
            return name;
        }
    }

    /**
     * Frees the name once its last schedule is released, for example so that a replacement bean can reuse it after a
     * refresh.
     */
    void release(String lock, ScheduledMethod method) {
        synchronized (this) {
            if (scheduleCounts.merge(method, -1, Integer::sum) == 0) {
                scheduleCounts.remove(method);
                names.remove(method);
                methodsByLock.computeIfPresent(
                        lock, (key, methods) -> methods.remove(method) && methods.isEmpty() ? null : methods);
            }
        }
    }
}
