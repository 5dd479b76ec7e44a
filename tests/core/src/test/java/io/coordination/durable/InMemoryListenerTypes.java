package io.coordination.durable;

import io.coordination.durable.internal.ListenerTypes;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The types of listeners, in memory. */
final class InMemoryListenerTypes implements ListenerTypes {

    private record Row(String topic, String listener, String type) {}

    private final Set<Row> rows = ConcurrentHashMap.newKeySet();

    @Override
    public void add(String topic, Map<String, Set<String>> typesByListener) {
        typesByListener.forEach((listener, types) -> types.forEach(type -> rows.add(new Row(topic, listener, type))));
    }

    @Override
    public Map<String, Set<String>> read(String topic) {
        return rows.stream()
                .filter(row -> row.topic().equals(topic))
                .collect(Collectors.groupingBy(Row::listener, Collectors.mapping(Row::type, Collectors.toSet())));
    }

    @Override
    public void remove(String topic, String listener) {
        rows.removeIf(row -> row.topic().equals(topic) && row.listener().equals(listener));
    }
}
