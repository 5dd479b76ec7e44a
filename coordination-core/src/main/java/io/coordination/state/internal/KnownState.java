package io.coordination.state.internal;

import io.coordination.runtime.RunningBody;
import io.coordination.state.SharedStateStore;
import io.coordination.state.StoredState;
import org.jspecify.annotations.Nullable;

/** The stored state as one handle knows it. Used by one request at a time. */
public final class KnownState {

    private final SharedEntity entity;
    private final SharedStateStore store;
    public volatile StoredState state;

    /** The number of the entity's changes that the state includes. */
    private volatile long seenChanges;

    /** The stamp of a committed state, so that a rollback is not mistaken for a removal. */
    private volatile String committedStamp = "";

    /** Whether the entity that this handle knew has been removed. The request that reports it resets it. */
    public boolean isRemoved;

    public KnownState(SharedEntity entity, SharedStateStore store, StoredState initial) {
        this.entity = entity;
        this.store = store;
        this.state = initial;
        this.seenChanges = entity.changes.get();
    }

    /** Runs the load if another handle may have changed the entity. Returns whether it did. */
    public boolean catchUp(Runnable load) {
        boolean hasWriter = entity.writer != null;
        long changes = entity.changes.get();
        if (!hasWriter && changes == seenChanges) {
            return false;
        }
        load.run();
        seenChanges = changes;
        return true;
    }

    public void onRead(StoredState stored) {
        if (!Stamps.isSameEntity(committedStamp, stored.stamp())) {
            isRemoved = true;
            committedStamp = "";
        }
        state = stored;
        String stamp = Stamps.hasBegun(stored) ? stored.stamp() : "";
        if (entity.hasUncommittedChange()) {
            store.afterTransaction(committed -> {
                if (committed && state.equals(stored)) {
                    committedStamp = stamp;
                }
            });
        } else {
            committedStamp = stamp;
        }
    }

    /** Tells the other handles of a write, or with null of the removal. */
    public void onWritten(@Nullable StoredState written) {
        entity.latestWrite = written;
        entity.writer = RunningBody.thread();
        store.afterTransaction(committed -> {
            long before = entity.changes.getAndIncrement();
            seenChanges = committed && seenChanges == before ? before + 1 : -1;
            entity.latestWrite = committed ? entity.latestWrite : null;
            entity.writer = null;
        });
        if (written != null) {
            onRead(written);
        }
    }
}
