package io.coordination.durable;

import io.coordination.ProcessId;
import io.coordination.causal.Inbox;
import io.coordination.causal.MessageId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The inbox of one node id, in memory. A restarted process continues with the same object. */
final class InMemoryInbox implements Inbox {

    private record Key(String subscriber, ProcessId sender) {}

    private final InMemoryTransactions transactions;
    private final Map<Key, Long> lastNumbers = new HashMap<>();

    InMemoryInbox(InMemoryTransactions transactions) {
        this.transactions = transactions;
    }

    @Override
    public synchronized boolean handleOnce(String subscriber, MessageId message, Handling handling) throws Exception {
        Key key = new Key(subscriber, message.sender());
        return lastNumbers.getOrDefault(key, 0L) < message.number()
                && transactions.commitIf(handling, () -> {
                    lastNumbers.put(key, message.number());
                    return true;
                });
    }

    @Override
    public synchronized void forget(ProcessId sender) {
        lastNumbers.keySet().removeIf(key -> key.sender().equals(sender));
    }

    @Override
    public synchronized Set<ProcessId> senders() {
        return lastNumbers.keySet().stream().map(Key::sender).collect(Collectors.toSet());
    }
}
