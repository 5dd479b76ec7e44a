package io.coordination.benchmarks.stores;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The parts and stores to measure. The environment variables {@code PARTS} and {@code STORES} list them; the default is all. */
public final class Selection {

    private final Set<Part> parts;
    private final Set<Store> stores;

    private Selection(Set<Part> parts, Set<Store> stores) {
        this.parts = parts;
        this.stores = stores;
    }

    public static Selection of(Map<String, String> environment) {
        return new Selection(parse(environment, "PARTS", Part.class), parse(environment, "STORES", Store.class));
    }

    public boolean isComplete() {
        return parts.size() == Part.values().length && stores.size() == Store.values().length;
    }

    List<Part> parts() {
        return parts.stream().filter(part -> part.usesAnyOf(stores)).toList();
    }

    Set<Store> stores() {
        return stores;
    }

    private static <E extends Enum<E>> Set<E> parse(Map<String, String> environment, String variable, Class<E> type) {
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
                    .orElseThrow(() -> new IllegalArgumentException(variable + " must list some of "
                            + all.toString().toLowerCase(Locale.ROOT) + ", but has \"" + name + "\".")));
        }
        return selected;
    }
}
