package io.coordination.causal;

import io.coordination.ProcessId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Knows the whole history, and of each message all that happened before it. Looks at what handlers are given, never at a clock. */
final class HappensBefore {

    private final List<Message> messages = new ArrayList<>();
    private final Map<MessageId, Integer> numbers = new HashMap<>();
    private final Map<ProcessId, BitSet> known = new TreeMap<>();

    /** @param past all messages that happened before it */
    private record Message(ProcessId sender, String topic, long at, BitSet past) {}

    /** Returns the number of the message in the history. */
    int published(ProcessId by, String topic, long at) {
        int message = messages.size();
        BitSet knows = knownTo(by);
        messages.add(new Message(by, topic, at, (BitSet) knows.clone()));
        knows.set(message);
        return message;
    }

    /** What its process calls it. */
    void isCalled(MessageId id, int message) {
        numbers.put(id, message);
    }

    /** Its process keeps it until it takes part. */
    void isKept(int message) {
        knownTo(sender(message)).clear(message);
    }

    /** It is published now, and comes after all that its process knows. */
    void leaves(int message, long at) {
        Message kept = messages.get(message);
        BitSet knows = knownTo(kept.sender);
        messages.set(message, new Message(kept.sender, kept.topic, at, (BitSet) knows.clone()));
        knows.set(message);
    }

    /** It was not published after all; nothing was published since. */
    void withdraw(int message) {
        Message withdrawn = messages.remove(message);
        knownTo(withdrawn.sender).clear(message);
    }

    /** A process was given a message, and so knows of all that happened before. */
    void learns(ProcessId process, int message) {
        BitSet knows = knownTo(process);
        knows.or(past(message));
        knows.set(message);
    }

    /** A process knows what another one has made of these messages. */
    void learns(ProcessId process, BitSet all) {
        all.stream().forEach(message -> learns(process, message));
    }

    BitSet past(int message) {
        return messages.get(message).past;
    }

    ProcessId sender(int message) {
        return messages.get(message).sender;
    }

    String topic(int message) {
        return messages.get(message).topic;
    }

    /** When it was published. */
    long at(MessageId id) {
        return messages.get(numbers.get(id)).at;
    }

    /** Null for one that was not published. */
    Integer number(MessageId id) {
        return numbers.get(id);
    }

    int messages() {
        return messages.size();
    }

    private BitSet knownTo(ProcessId process) {
        return known.computeIfAbsent(process, each -> new BitSet());
    }
}
