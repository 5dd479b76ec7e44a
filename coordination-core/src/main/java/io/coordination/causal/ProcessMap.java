package io.coordination.causal;

import io.coordination.ProcessId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A value for each process. Each message reads it several times, whereas processes rarely come and go. */
final class ProcessMap<V> {

    private final Map<ProcessId, V> byProcess = new HashMap<>();
    private List<V> sorted = new ArrayList<>();

    @Nullable
    V get(ProcessId process) {
        return byProcess.get(process);
    }

    boolean containsKey(ProcessId process) {
        return byProcess.containsKey(process);
    }

    int size() {
        return sorted.size();
    }

    /** Returns the values in the order of their processes. The list is a snapshot, which callers must not change. */
    List<V> values() {
        return sorted;
    }

    void put(ProcessId process, V value) {
        byProcess.put(process, value);
        sorted = new ArrayList<>(new TreeMap<>(byProcess).values());
    }

    void remove(ProcessId process) {
        byProcess.remove(process);
        sorted = new ArrayList<>(new TreeMap<>(byProcess).values());
    }
}
