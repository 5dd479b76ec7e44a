package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.report.EnumVariables;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The parts and stores to measure. The environment variables {@code PARTS} and {@code STORES} list them; the default is
 * all.
 */
public final class Selection {

    private final Set<Part> parts;
    private final Set<Store> stores;

    private Selection(Set<Part> parts, Set<Store> stores) {
        this.parts = parts;
        this.stores = stores;
    }

    public static Selection of(Map<String, String> environment) {
        return new Selection(
                EnumVariables.parse(environment, "PARTS", Part.class),
                EnumVariables.parse(environment, "STORES", Store.class));
    }

    public boolean isComplete() {
        return parts.size() == Part.values().length && stores.size() == Store.values().length;
    }

    List<Part> parts() {
        return parts.stream().filter(part -> part.usesAnyStore(stores)).toList();
    }

    Set<Store> stores() {
        return stores;
    }
}
