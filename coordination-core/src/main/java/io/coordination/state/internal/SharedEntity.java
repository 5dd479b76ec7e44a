package io.coordination.state.internal;

import io.coordination.runtime.RunningBody;
import io.coordination.state.StoredState;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The queue and the latest change of an entity, which its handles on this instance share. Thread-safe. */
public final class SharedEntity extends TurnQueue {

    /** @param tenant null if the application has no tenants */
    public record Id(
            String definition, String key, @Nullable String tenant) {}

    /** Keeps each entity for as long as it has a handle or a turn. */
    public static final class Registry {

        private final Group group = new Group(true);
        private final Map<Id, WeakReference<SharedEntity>> entities = new WeakHashMap<>();

        public SharedEntity get(Id id) {
            return group.lock().call(() -> {
                WeakReference<SharedEntity> reference = entities.get(id);
                SharedEntity entity = reference == null ? null : reference.get();
                if (entity == null) {
                    entity = new SharedEntity(id, group);
                    // Replaces the key too, which only its own entity keeps alive
                    entities.remove(id);
                    entities.put(id, new WeakReference<>(entity));
                }
                return entity;
            });
        }
    }

    public final Id id;

    /** Counts the writes whose transactions have ended. */
    final AtomicLong changes = new AtomicLong();

    /** The thread that has written in a transaction that is still open. */
    public volatile @Nullable Thread writer;

    /** The state that this instance has written last, even if it is not committed; null after a removal or rollback. */
    public volatile @Nullable StoredState latestWrite;

    private SharedEntity(Id id, Group group) {
        super(group);
        this.id = id;
    }

    /** Whether the calling thread has changed the entity in a transaction that is still open. */
    public boolean hasUncommittedChange() {
        return RunningBody.thread().equals(writer);
    }
}
