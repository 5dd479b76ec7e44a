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
    private final Map<MessageId, Integer> numbersById = new HashMap<>();
    private final Map<ProcessId, BitSet> knownMessagesByProcess = new TreeMap<>();

    /**
     * A published message.
     *
     * @param causalPast all messages that happened before it
     */
    private record Message(ProcessId sender, String topic, long publishedAt, BitSet causalPast) {}

    /** Records a published message and returns its number in the history. */
    int recordPublished(ProcessId sender, String topic, long publishedAt) {
        int message = messages.size();
        BitSet knownMessages = knownTo(sender);
        messages.add(new Message(sender, topic, publishedAt, (BitSet) knownMessages.clone()));
        knownMessages.set(message);
        return message;
    }

    /** Records the id that the sender assigned to the message. */
    void assignId(MessageId id, int message) {
        numbersById.put(id, message);
    }

    /** Records that the sender holds the message back until it has joined. */
    void markDeferred(int message) {
        knownTo(sender(message)).clear(message);
    }

    /** Records that a deferred message is published now, causally after everything that its sender knows. */
    void publishDeferred(int message, long publishedAt) {
        Message deferred = messages.get(message);
        BitSet knownMessages = knownTo(deferred.sender);
        messages.set(
                message, new Message(deferred.sender, deferred.topic, publishedAt, (BitSet) knownMessages.clone()));
        knownMessages.set(message);
    }

    /** Removes a message whose publication was rejected. It must be the most recently recorded message. */
    void removeRejected(int message) {
        Message rejected = messages.remove(message);
        knownTo(rejected.sender).clear(message);
    }

    /** Records that a message was delivered to a process, which therefore knows its whole causal past. */
    void recordDelivery(ProcessId process, int message) {
        BitSet knownMessages = knownTo(process);
        knownMessages.or(causalPast(message));
        knownMessages.set(message);
    }

    /** Records that a process received state that another process built from the given messages. */
    void recordDelivery(ProcessId process, BitSet handledMessages) {
        handledMessages.stream().forEach(message -> recordDelivery(process, message));
    }

    BitSet causalPast(int message) {
        return messages.get(message).causalPast;
    }

    ProcessId sender(int message) {
        return messages.get(message).sender;
    }

    String topic(int message) {
        return messages.get(message).topic;
    }

    /** Returns the time at which the message was published. */
    long publishedAt(MessageId id) {
        return messages.get(numbersById.get(id)).publishedAt;
    }

    /** Returns the number of the message, or null if it was not published. */
    Integer numberOf(MessageId id) {
        return numbersById.get(id);
    }

    int messageCount() {
        return messages.size();
    }

    private BitSet knownTo(ProcessId process) {
        return knownMessagesByProcess.computeIfAbsent(process, key -> new BitSet());
    }
}
