package io.coordination.journal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The durable operations that this instance knows, and the names of the locks under which any may be open. Safe for any thread. */
final class Definitions {

    private static final int MAXIMUM_WARNINGS = 1_000;

    private final Set<String> plainSteps = ConcurrentHashMap.newKeySet();
    private final Map<String, Definition> byName = new ConcurrentHashMap<>();
    private final Set<String> lockNames = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Boolean> firstAdded = new CompletableFuture<>();

    /** @throws IllegalArgumentException if another operation has one of its names */
    void add(Definition definition) {
        List<String> names = new ArrayList<>(definition.formerNames());
        names.add(definition.name());
        synchronized (byName) {
            for (String name : names) {
                if (byName.containsKey(name)) {
                    throw new IllegalArgumentException(
                            "The name \"" + name + "\" must belong to one durable operation, as the journal finds"
                                    + " the rollback by it. Give this operation another name.");
                }
            }
            names.forEach(name -> byName.put(name, definition));
        }
        firstAdded.complete(true);
    }

    CompletionStage<?> firstAdded() {
        return firstAdded.minimalCompletionStage();
    }

    /** By its name or a former one; null if it is unknown. */
    @Nullable
    Definition find(String name) {
        return byName.get(name);
    }

    /** True once for the name of an operation that is not durable, and runs within a durable one. */
    boolean isFirstPlainStep(String name) {
        return plainSteps.size() < MAXIMUM_WARNINGS && plainSteps.add(name);
    }

    boolean isEmpty() {
        return byName.isEmpty();
    }

    void addLockNames(Collection<String> names) {
        lockNames.addAll(names);
    }

    boolean hasLockName(String name) {
        return lockNames.contains(name);
    }
}
