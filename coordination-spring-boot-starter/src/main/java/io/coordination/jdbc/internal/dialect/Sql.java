package io.coordination.jdbc.internal.dialect;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;

/** A builder for the text of an SQL statement and its parameters. */
public final class Sql {

    private final List<String> parts = new ArrayList<>();
    private final List<Object> values = new ArrayList<>();

    public Sql(String initialText, Object... parameters) {
        add(initialText, parameters);
    }

    /** Converts a duration to microseconds, the unit of all times in the starter's tables. */
    public static long toMicros(Duration duration) {
        return duration.toNanos() / 1_000;
    }

    /** Returns the value for a parameter that is an array of texts. */
    public static <T> String[] toTextArray(List<T> items, Function<T, String> text) {
        String[] texts = new String[items.size()];
        Arrays.setAll(texts, index -> text.apply(items.get(index)));
        return texts;
    }

    /** Returns parts that each fit into one statement. */
    public static <T> List<List<T>> split(List<T> items, int maximum) {
        return IntStream.iterate(0, from -> from < items.size(), from -> from + maximum)
                .mapToObj(from -> items.subList(from, Math.min(items.size(), from + maximum)))
                .toList();
    }

    public Sql add(String part, Object... parameters) {
        parts.add(part);
        values.addAll(Arrays.asList(parameters));
        return this;
    }

    public Sql add(Sql part) {
        parts.addAll(part.parts);
        values.addAll(part.values);
        return this;
    }

    /** Appends an SQL fragment for each item, joined by the separator. */
    public <T> Sql addEach(Collection<T> items, String separator, Function<T, Sql> part) {
        String delimiter = "";
        for (T item : items) {
            add(delimiter).add(part.apply(item));
            delimiter = separator;
        }
        return this;
    }

    public String text() {
        return String.join("", parts);
    }

    public Object[] values() {
        return values.toArray();
    }

    /** Returns whether the first result is a result set. */
    public boolean executeOn(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(text())) {
            new ArgumentPreparedStatementSetter(values()).setValues(statement);
            return statement.execute();
        }
    }
}
