package io.coordination.durable;

import io.coordination.causal.Inbox;
import io.coordination.durable.InMemoryTables.ListenerRows;
import java.time.Duration;
import java.util.function.Function;

/** Deliveries in {@link InMemoryTables}. */
record InMemoryDeliveries(InMemoryTables tables) implements Deliveries {

    @Override
    public String toStorageKey(ListenerName listener, String key) {
        return listener.topic() + "\n" + listener.name() + "\n" + key;
    }

    @Override
    public <T> T runExclusively(ListenerName listener, Function<KeyTransaction, T> callback) {
        synchronized (tables) {
            InMemoryKeyTransaction transaction = new InMemoryKeyTransaction(tables, listener);
            T result = callback.apply(transaction);
            transaction.commit();
            return result;
        }
    }

    @Override
    public boolean handle(ListenerName listener, long position, Duration timeout, Inbox.Handling handling)
            throws Exception {
        return tables.transactions.commitIf(
                handling, () -> tables.listener(listener).deliveries.remove(position) != null);
    }

    @Override
    public boolean handle(ListenerName listener, LogEntry entry, Duration timeout, Inbox.Handling handling)
            throws Exception {
        return tables.transactions.commitIf(
                handling,
                () -> tables.hasAtItsPosition(listener.topic(), entry)
                        && tables.listener(listener).deliveries.remove(entry.position()) != null);
    }

    @Override
    public boolean isPending(ListenerName listener, long position) {
        synchronized (tables) {
            return tables.listener(listener).deliveries.containsKey(position);
        }
    }

    @Override
    public void clear(ListenerName listener, long upTo) {
        synchronized (tables) {
            ListenerRows rows = tables.listener(listener);
            rows.deliveries.headMap(upTo, true).clear();
            rows.keys.keySet().retainAll(rows.deliveries.values());
        }
    }
}
