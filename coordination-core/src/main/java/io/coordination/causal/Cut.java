package io.coordination.causal;

import io.coordination.ProcessId;
import java.util.Map;

/**
 * A consistent cut: a position in the messages of every sender, from which a joining process can start. If
 * {@code begin} or {@code delivered} contains a message, it also contains all messages that happened before it, except
 * those of terminated processes.
 *
 * @param begin for each process, the last message that all processes have handled; delivery begins after it
 * @param terminated for each process that has left permanently, its last message, which all processes have handled
 * @param delivered for each process, the last message that the snapshots contain
 * @param snapshots the state of the subscribers, by name
 */
record Cut(
        Map<ProcessId, Long> begin,
        Map<ProcessId, Long> terminated,
        Map<ProcessId, Long> delivered,
        Map<String, byte[]> snapshots) {

    Cut withSnapshots(Map<String, byte[]> newSnapshots) {
        return new Cut(begin, terminated, delivered, newSnapshots);
    }
}
