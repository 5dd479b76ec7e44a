package io.coordination.benchmarks.report;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Reads the environment variables that restrict a benchmark. */
public final class EnumVariables {

    private EnumVariables() {}

    /** Returns the constants listed in a comma-separated variable, or all constants if it is not set. */
    public static <E extends Enum<E>> Set<E> parse(Map<String, String> environment, String variable, Class<E> type) {
        String names = environment.getOrDefault(variable, "");
        Set<E> all = EnumSet.allOf(type);
        if (names.isBlank()) {
            return all;
        }
        Set<E> selected = EnumSet.noneOf(type);
        for (String name : names.split(",")) {
            selected.add(all.stream()
                    .filter(value -> value.name().equalsIgnoreCase(name.strip()))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(variable + " must contain only values from "
                            + all.toString().toLowerCase(Locale.ROOT) + ", but contains \"" + name + "\".")));
        }
        return selected;
    }
}
