package io.coordination.spring.internal.fencing;

import io.coordination.lock.Lease;

/** The entities that the calling thread has loaded. They are current only if they were read behind the fence. */
public interface LoadedEntities {

    boolean exist();

    void reread(Lease lease);
}
