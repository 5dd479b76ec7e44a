package io.coordination.journal;

import io.coordination.runtime.internal.WarningLimit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The durable operations registered on this instance, and the names of the locks under which an {@linkplain Attempt
 * attempt} may be open. Thread-safe.
 */
final class DefinitionRegistry {

    final WarningLimit nonDurableSteps = new WarningLimit();

    private final Map<String, DurableDefinition> byName = new ConcurrentHashMap<>();
    private final Set<String> lockNames = ConcurrentHashMap.newKeySet();
    private final Map<String, Boolean> fencingByLockName = new ConcurrentHashMap<>();
    private final CompletableFuture<Boolean> firstAdded = new CompletableFuture<>();

    /** @throws IllegalArgumentException if another operation already uses one of its names */
    void add(DurableDefinition definition) {
        List<String> names = new ArrayList<>(definition.formerNames());
        names.add(definition.name());
        synchronized (byName) {
            for (String name : names) {
                if (byName.containsKey(name)) {
                    throw new IllegalArgumentException("The name \"" + name
                            + "\" must belong to one durable operation, because the journal uses it to"
                            + " find the rollback. Give this operation a different name.");
                }
            }
            names.forEach(name -> byName.put(name, definition));
        }
        firstAdded.complete(true);
    }

    CompletionStage<?> firstAdded() {
        return firstAdded.minimalCompletionStage();
    }

    /** Finds a definition by its current or former name. Returns null if it is unknown. */
    @Nullable
    DurableDefinition find(String name) {
        return byName.get(name);
    }

    List<String> names() {
        return byName.values().stream().map(DurableDefinition::name).distinct().toList();
    }

    boolean isEmpty() {
        return byName.isEmpty();
    }

    void addLockNames(Collection<String> names) {
        lockNames.addAll(names);
    }

    void declareFencing(String lockName, boolean fenced) {
        fencingByLockName.merge(lockName, fenced, Boolean::logicalOr);
    }

    Optional<Boolean> declaredFencing(String lockName) {
        return Optional.ofNullable(fencingByLockName.get(lockName));
    }

    boolean hasLockName(String name) {
        return lockNames.contains(name);
    }
}
