package io.coordination.durable;

import io.coordination.durable.LogEntry.Redelivery;
import io.coordination.work.internal.Headers;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Dead letters in {@link InMemoryTables}. */
final class InMemoryDeadLetters implements DeadLetterStore {

    private final InMemoryTables tables;
    private final Map<String, StoredDeadLetter> letters = new LinkedHashMap<>();

    InMemoryDeadLetters(InMemoryTables tables) {
        this.tables = tables;
    }

    @Override
    public void put(StoredDeadLetter letter) {
        synchronized (tables) {
            letters.putIfAbsent(letter.id(), letter);
        }
    }

    @Override
    public boolean replaceDelivery(LogEntry entry, StoredDeadLetter letter) {
        return tables.atomically(
                () -> tables.hasAtItsPosition(letter.topic(), entry) && replaceDelivery(entry.position(), letter));
    }

    @Override
    public boolean replaceDelivery(long position, StoredDeadLetter letter) {
        synchronized (tables) {
            boolean existed = tables.listener(listenerOf(letter)).deliveries.remove(position) != null;
            if (existed) {
                put(letter);
            }
            return existed;
        }
    }

    @Override
    public List<StoredDeadLetter> find(Filter filter, int maximum) {
        return visibleLetters().stream()
                .filter(letter -> matches(filter.id(), letter.id())
                        && matches(filter.listener(), letter.listener())
                        && matches(filter.message(), letter.message()))
                .sorted(Comparator.comparing(StoredDeadLetter::failedAt))
                .limit(maximum)
                .toList();
    }

    private static boolean matches(Object criterion, Object value) {
        return criterion == null || criterion.equals(value);
    }

    @Override
    public Map<ListenerName, Long> counts() {
        return visibleLetters().stream()
                .collect(Collectors.groupingBy(InMemoryDeadLetters::listenerOf, Collectors.counting()));
    }

    private List<StoredDeadLetter> visibleLetters() {
        return tables.atomically(() ->
                letters.values().stream().filter(letter -> !isInLog(letter)).toList());
    }

    @Override
    public String copyToLog(StoredDeadLetter letter, String node) {
        return tables.atomically(() -> isInLog(letter) ? null : addToLog(letter, node));
    }

    @Override
    public String moveToLog(StoredDeadLetter letter) {
        return tables.atomically(() -> delete(letter.id()) ? addToLog(letter, "") : null);
    }

    @Override
    public boolean delete(String id) {
        return tables.atomically(() -> letters.remove(id) != null);
    }

    private boolean isInLog(StoredDeadLetter letter) {
        return tables.messages().anyMatch(row -> row.key().equals(keyOf(letter)));
    }

    private String addToLog(StoredDeadLetter letter, String node) {
        Redelivery redelivery = new Redelivery(letter.id(), letter.listener(), node);
        tables.append(
                letter.topic(),
                new LogEntry(
                        keyOf(letter),
                        0,
                        letter.message(),
                        letter.payload(),
                        redelivery,
                        Headers.of(letter.headers())));
        return keyOf(letter);
    }

    private static String keyOf(StoredDeadLetter letter) {
        return "redelivery " + letter.id();
    }

    private static ListenerName listenerOf(StoredDeadLetter letter) {
        return new ListenerName(letter.topic(), letter.listener());
    }
}
