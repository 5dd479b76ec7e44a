package io.coordination.benchmarks.messages;

import io.coordination.ProcessId;
import io.coordination.discovery.Registry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * An in-memory registry of instances. It can replace a real store here, because messages over direct links do not pass
 * through the store. Thread-safe.
 */
final class MemoryRegistry implements Registry {

    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    @Override
    public void put(String id, ProcessId process, String details, Duration lifetime) {
        long now = nowMicros();
        long until = now + TimeUnit.MICROSECONDS.convert(lifetime);
        entries.compute(
                id, (key, existing) -> new Entry(process, details, existing == null ? now : existing.since(), until));
    }

    @Override
    public void remove(String id) {
        entries.remove(id);
    }

    @Override
    public List<Entry> list() {
        long now = nowMicros();
        return entries.values().stream().filter(entry -> entry.until() > now).toList();
    }

    private static long nowMicros() {
        return TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());
    }
}
