package io.coordination.state;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.state.internal.SharedEntity;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.slf4j.Logger;

/** The listeners of shared states, by entity, so that they see the changes through each handle of this instance. Thread-safe. */
final class SharedWatchers {

    static final int MAX_WATCHERS = 100_000;

    private static final Logger log = SanitizingLogger.named("io.coordination.state");

    /** @param handle identifies the handle, which notifies its own listeners */
    private record Watcher(long id, SharedEntity.Id entity, Object handle, BiConsumer<Object, Object> listener) {}

    // Guarded by this object
    private final Map<SharedEntity.Id, Set<Watcher>> byEntity = new HashMap<>();
    private final Set<Watcher> oldestFirst = new LinkedHashSet<>();
    private long lastId;

    private final WarningLimit warning = new WarningLimit();

    /** Returns an action that removes the listener. Beyond the limit, the oldest one is removed. */
    @SuppressWarnings("unchecked") // both states belong to the definition
    synchronized <S> Runnable add(
            SharedEntity.Id entity, Object handle, Collection<S> states, StateListener<S> listener) {
        Watcher watcher = new Watcher(++lastId, entity, handle, (from, to) -> {
            // Another definition may have the same name
            if (states.contains(from) && states.contains(to)) {
                listener.onStateChange((S) from, (S) to);
            }
        });
        byEntity.computeIfAbsent(entity, unused -> new LinkedHashSet<>()).add(watcher);
        oldestFirst.add(watcher);
        if (oldestFirst.size() > MAX_WATCHERS) {
            remove(oldestFirst.iterator().next());
            if (warning.once()) {
                log.warn(
                        "More than {} listeners watch shared states such as {}, so the oldest see only the changes through their own handle. Close each subscription that watch returns.",
                        MAX_WATCHERS,
                        entity.definition());
            }
        }
        return () -> remove(watcher);
    }

    private synchronized void remove(Watcher watcher) {
        oldestFirst.remove(watcher);
        byEntity.computeIfPresent(watcher.entity, (entity, watchers) -> {
            watchers.remove(watcher);
            return watchers.isEmpty() ? null : watchers;
        });
    }

    synchronized <S> List<StateListener<S>> ofOtherHandles(SharedEntity.Id entity, Object handle) {
        return byEntity.getOrDefault(entity, Set.of()).stream()
                .filter(watcher -> watcher.handle != handle)
                .<StateListener<S>>map(watcher -> watcher.listener::accept)
                .toList();
    }
}
