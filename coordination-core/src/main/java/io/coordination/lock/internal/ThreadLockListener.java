package io.coordination.lock.internal;

import io.coordination.lock.Lease;
import io.coordination.lock.LockedWorkListener;
import java.util.function.BooleanSupplier;

/** A listener that also learns when a thread's work under its locks has ended. */
public interface ThreadLockListener extends LockedWorkListener {

    /** Called when the lock manager is built. The supplier tells whether the calling thread works under a lock. */
    void connect(BooleanSupplier isUnderLock);

    /** Called on a thread that may have entered its first lock, or left its last. Must not throw. */
    void onChange();

    @Override
    default void beforeWork(Lease lease) {
        onChange();
    }
}
