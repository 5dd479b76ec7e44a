package io.coordination.causal;

import io.coordination.ProcessId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records the complete history and the causal past of each message. It relies only on deliveries to handlers, never on
 * a clock.
 */
final class HappensBefore {

    private final List<Message> messages = new ArrayList<>();
    private final Map<MessageId, Integer> numbers = new HashMap<>();
    private final Map<ProcessId, BitSet> known = new TreeMap<>();

    /**
     * A published message.
     *
     * @param past all messages that happened before it
     */
    private record Message(ProcessId sender, String topic, long at, BitSet past) {}

    /** Records a published message and returns its number in the history. */
    int published(ProcessId by, String topic, long at) {
        int message = messages.size();
        BitSet knows = knownTo(by);
        messages.add(new Message(by, topic, at, (BitSet) knows.clone()));
        knows.set(message);
        return message;
    }

    /** Records the id that the sender assigned to the message. */
    void isCalled(MessageId id, int message) {
        numbers.put(id, message);
    }

    /** Records that the sender holds the message back until it has joined. */
    void isKept(int message) {
        knownTo(sender(message)).clear(message);
    }

    /** Records that a deferred message is published now, causally after everything that its sender knows. */
    void leaves(int message, long at) {
        Message kept = messages.get(message);
        BitSet knows = knownTo(kept.sender);
        messages.set(message, new Message(kept.sender, kept.topic, at, (BitSet) knows.clone()));
        knows.set(message);
    }

    /** Removes a message whose publication was refused. It must be the most recent one. */
    void withdraw(int message) {
        Message withdrawn = messages.remove(message);
        knownTo(withdrawn.sender).clear(message);
    }

    /** Records that a message was delivered to a process, which therefore knows its whole causal past. */
    void learns(ProcessId process, int message) {
        BitSet knows = knownTo(process);
        knows.or(past(message));
        knows.set(message);
    }

    /** Records that a process received state that another process built from the given messages. */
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

    /** Returns the time at which the message was published. */
    long at(MessageId id) {
        return messages.get(numbers.get(id)).at;
    }

    /** Returns the number of the message, or null if it was not published. */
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
