package io.coordination.lock;

import org.jspecify.annotations.Nullable;

/** The sequential Lincheck specification for {@link TryAcquireSubject}. It tracks the holder of each resource. */
public class TryAcquireSpecification {

    private final @Nullable Integer[] holders = new Integer[2];

    public boolean tryAcquire(int resource, int thread) {
        if (holders[resource] != null) {
            return false;
        }
        holders[resource] = thread;
        return true;
    }

    public boolean release(int resource, int thread) {
        boolean held = holders[resource] != null && holders[resource] == thread;
        if (held) {
            holders[resource] = null;
        }
        return held;
    }

    public boolean isInUse(int resource) {
        return holders[resource] != null;
    }
}
