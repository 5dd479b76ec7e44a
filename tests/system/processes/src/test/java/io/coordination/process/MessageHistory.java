package io.coordination.process;

import io.coordination.process.Line.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The messages that instances have published and received. It derives the causal past of each message from the order in
 * which each process reported its events, so ordering needs no clock. Not thread-safe.
 */
final class MessageHistory {

    private final Map<Run, ProcessLog> processLogs = new LinkedHashMap<>();
    private final Map<String, Integer> messageIndexes = new HashMap<>();
    private final List<BitSet> causalPasts = new ArrayList<>();
    private final Map<String, Long> publishedAt = new HashMap<>();
    private final Map<String, Run> publishers = new HashMap<>();
    private final Set<String> receivedElsewhere = new HashSet<>();
    private final List<String> violations = new ArrayList<>();

    void add(Run run, Kind kind, String message) {
        processLogs.computeIfAbsent(run, key -> new ProcessLog()).events.add(new Event(kind, message));
    }

    void add(Run run, Line line) {
        if (line.kind() == Kind.PUBLISHING) {
            publishedAt.put(line.detail(), line.at());
        }
        add(run, line.kind(), line.detail());
    }

    /**
     * Returns the violations among all events reported so far. If the receipt of a message has been read but its
     * publish event has not, the message is checked on the next call.
     */
    List<String> violations() {
        replayAll();
        return List.copyOf(violations);
    }

    private void replayAll() {
        boolean progressed = true;
        while (progressed) {
            progressed = false;
            for (Map.Entry<Run, ProcessLog> entry : processLogs.entrySet()) {
                progressed |= replay(entry.getKey(), entry.getValue());
            }
        }
    }

    /**
     * Returns the messages, among those reported so far, that all instances should receive. A killed process loses the
     * messages that had not reached another process.
     */
    Set<String> publishedMessages() {
        replayAll();
        return publishers.keySet().stream()
                .filter(message -> !publishers.get(message).isKilled || receivedElsewhere.contains(message))
                .collect(Collectors.toSet());
    }

    /** Returns the messages that were published between two {@link System#nanoTime} values. */
    Set<String> publishedMessages(long from, long until) {
        return publishedMessages().stream()
                .filter(message -> publishedAt.getOrDefault(message, Long.MIN_VALUE) > from)
                .filter(message -> publishedAt.getOrDefault(message, Long.MAX_VALUE) < until)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns the messages published since {@code from} that a process has not received: those published up to
     * {@code until}, and later ones whose successors it has received.
     */
    Set<String> findMissed(Run run, long from, long until) {
        Set<String> expected = publishedMessages(from, until);
        ProcessLog processLog = processLogs.getOrDefault(run, new ProcessLog());
        return publishedMessages(from, Long.MAX_VALUE).stream()
                .filter(message -> {
                    int messageIndex = Objects.requireNonNull(messageIndexes.get(message));
                    return !processLog.received.get(messageIndex)
                            && (expected.contains(message) || processLog.causalPastOfReceived.get(messageIndex));
                })
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean replay(Run run, ProcessLog processLog) {
        boolean progressed = false;
        for (Event next = processLog.events.peek(); next != null; next = processLog.events.peek()) {
            Integer messageIndex = messageIndexes.get(next.message);
            if (next.kind == Kind.PUBLISHING) {
                messageIndexes.put(next.message, causalPasts.size());
                publishers.put(next.message, run);
                causalPasts.add((BitSet) processLog.known.clone());
                processLog.known.set(causalPasts.size() - 1);
            } else if (messageIndex == null) {
                return progressed;
            } else if (next.kind == Kind.RECEIVED) {
                receive(run, processLog, next.message, messageIndex);
            } else {
                publishers.remove(next.message);
            }
            processLog.events.remove();
            progressed = true;
        }
        return progressed;
    }

    private void receive(Run run, ProcessLog processLog, String messageId, int messageIndex) {
        if (processLog.received.get(messageIndex)) {
            violations.add(run + " has received " + messageId + " twice.");
        } else if (processLog.causalPastOfReceived.get(messageIndex)) {
            violations.add(run + " has received " + messageId + " after a message that causally depends on it.");
        }
        if (!run.equals(publishers.get(messageId))) {
            receivedElsewhere.add(messageId);
        }
        processLog.received.set(messageIndex);
        processLog.causalPastOfReceived.or(causalPasts.get(messageIndex));
        processLog.known.or(causalPasts.get(messageIndex));
        processLog.known.set(messageIndex);
    }

    private record Event(Kind kind, String message) {}

    private static final class ProcessLog {
        private final Queue<Event> events = new ArrayDeque<>();
        private final BitSet known = new BitSet();
        private final BitSet received = new BitSet();
        private final BitSet causalPastOfReceived = new BitSet();
    }
}
