package io.coordination.jdbc.internal.message;

import io.coordination.durable.internal.ListenerTypes;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import io.coordination.jdbc.internal.dialect.Sql;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Stores the type names of listeners in the cursor table, one row for each. The rows have a scope of their own. */
public record JdbcListenerTypes(DurableTables tables) implements ListenerTypes {

    private String scopeOf(String topic) {
        return tables.id(topic, "", "", "", "");
    }

    @Override
    public void add(String topic, Map<String, Set<String>> typesByListener) {
        tables.runWithTopicLock(topic, tables.startId(topic), statements -> {
            Map<String, Set<String>> stored = read(statements, topic);
            typesByListener.forEach((listener, types) -> types.stream()
                    .filter(type -> !stored.getOrDefault(listener, Set.of()).contains(type))
                    .forEach(type -> statements.execute(new Sql(
                            tables.insertCursor + "values (?, ?, 'TYPE', ?, ?, ?, 0, " + statements.dialect.now() + ")",
                            idOf(topic, listener, type),
                            scopeOf(topic),
                            topic,
                            listener,
                            type))));
            return true;
        });
    }

    private String idOf(String topic, String listener, String type) {
        return tables.id(topic, listener, "", "", type);
    }

    @Override
    public Map<String, Set<String>> read(String topic) {
        return tables.runWithoutTransaction(statements -> read(statements, topic));
    }

    private Map<String, Set<String>> read(Statements statements, String topic) {
        return statements
                .queryNow(
                        new Sql("select listener, node from " + tables.cursor + " where scope_id = ?", scopeOf(topic)),
                        (row, index) -> Map.entry(row.getString(1), row.getString(2)))
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toSet())));
    }

    @Override
    public void remove(String topic, String listener) {
        List<String> ids = read(topic).getOrDefault(listener, Set.of()).stream()
                .map(type -> idOf(topic, listener, type))
                .toList();
        if (!ids.isEmpty()) {
            tables.inTransaction(
                    Commit.DURABLE, statements -> statements.count(statements.dialect.deleteByIds(tables.cursor, ids)));
        }
    }
}
